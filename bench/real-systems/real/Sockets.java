import java.io.IOException;
import java.net.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.*;

/** Servers with a small listen backlog under Poisson or closed-loop load, on loopback. See programs.ts for what it reads and prints. */
public class Sockets {
  static final ExecutorService threads = Executors.newCachedThreadPool();
  /** The sum of the times by which sleeps have ended late, s, and their number. */
  static final DoubleAdder late = new DoubleAdder();
  static final LongAdder sleeps = new LongAdder();

  static double now() {
    return System.nanoTime() / 1e9;
  }

  static void sleepUntil(double time) {
    while (now() < time) LockSupport.parkNanos((long) ((time - now()) * 1e9));
    late.add(now() - time);
    sleeps.increment();
  }

  static void sleep(String distribution) {
    double mean = Double.parseDouble(distribution.replaceAll("[a-z]+\\(|\\)", ""));
    sleepUntil(now() + mean * (distribution.startsWith("exponential") ? ThreadLocalRandom.current().nextExponential() : 1));
  }

  static Void serve(ServerSocket listener, String blocking) throws IOException {
    for (;;)
      try (Socket connection = listener.accept()) {
        sleep(blocking);
        if (connection.getInputStream().read() >= 0) connection.getOutputStream().write(1);
      } catch (SocketException reset) {
        // The client counts it.
      }
  }

  /** The time until the reply, s; NaN without a connection. */
  static double request(SocketAddress server, double connectTimeout) {
    double began = now();
    try (Socket client = new Socket(Proxy.NO_PROXY)) {
      client.connect(server, (int) (1000 * connectTimeout));
      client.setSoTimeout(150_000);
      client.getOutputStream().write(1);
      return client.getInputStream().read() < 0 ? Double.NaN : now() - began;
    } catch (IOException failed) {
      return Double.NaN;
    }
  }

  static Void load(Map<String, String> run) throws Exception {
    var listener = new ServerSocket(0, Integer.parseInt(run.get("backlog")), InetAddress.getLoopbackAddress());
    for (int i = Integer.parseInt(run.get("poolSize")); i > 0; i--) threads.submit(() -> serve(listener, run.get("blocking")));
    double connectTimeout = Double.parseDouble(run.getOrDefault("connectTimeout", "0"));
    double start = now(), from = start + Double.parseDouble(run.get("warmUp")), end = start + Double.parseDouble(run.get("horizon"));
    // As in the model, a request counts if it ends in the measured time.
    var outcomes = new ConcurrentLinkedQueue<Double>();
    Runnable ask = () -> {
      double time = request(listener.getLocalSocketAddress(), connectTimeout);
      if (now() >= from && now() < end) outcomes.add(time);
    };
    int clients = Integer.parseInt(run.getOrDefault("clients", "0"));
    for (int i = 0; i < clients; i++)
      threads.submit(() -> {
        for (sleep(run.get("think")); now() < end; sleep(run.get("think"))) ask.run();
      });
    var draws = new SplittableRandom(Long.parseLong(run.get("seed")));
    for (double at = start; clients == 0 && at < end; at += draws.nextExponential() / Double.parseDouble(run.get("arrivalRate"))) {
      sleepUntil(at);
      threads.submit(ask);
    }
    sleepUntil(end);
    var times = outcomes.stream().filter(time -> !time.isNaN()).sorted().toList();
    boolean givesUp = connectTimeout > 0 || clients > 0;
    System.out.println("{\"id\":" + run.get("id") + (givesUp ? ",\"rejection\":" + (1 - 1.0 * times.size() / outcomes.size()) : "")
        + ",\"meanLatency\":" + times.stream().mapToDouble(time -> time).average().orElseThrow()
        + ",\"p99Latency\":" + times.get((int) (0.99 * times.size())) + "}");
    return null;
  }

  public static void main(String[] args) throws Exception {
    System.out.println("{\"version\":\"Linux " + System.getProperty("os.version").replaceAll("^(\\d+\\.\\d+).*", "$1") + "\"}");
    var loads = new ArrayList<Callable<Void>>();
    // The runs are flat objects whose values hold no comma.
    for (String text : new String(System.in.readAllBytes()).split("},")) {
      var run = new HashMap<String, String>();
      Pattern.compile("\"(\\w+)\":\"?([^,\"}]+)").matcher(text).results().forEach(pair -> run.put(pair.group(1), pair.group(2)));
      loads.add(() -> load(run));
    }
    threads.invokeAll(loads);
    System.out.println("{\"lateness\":" + late.sum() / sleeps.sum() + "}");
    System.exit(0);
  }
}
