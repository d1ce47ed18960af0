import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.*;

/** ThreadPoolExecutors under Poisson load, whose tasks sleep. See programs.ts for what it reads and prints. */
public class Pools {
  static double now() {
    return System.nanoTime() / 1e9;
  }

  static void sleepUntil(double time) {
    while (now() < time) LockSupport.parkNanos((long) ((time - now()) * 1e9));
  }

  static void load(Map<String, String> run) {
    java.util.function.ToDoubleFunction<String> number = key -> Double.parseDouble(run.get(key).replaceAll("[a-z]+\\(|\\)", ""));
    int limit = Integer.parseInt(run.getOrDefault("queueLimit", "-1"));
    BlockingQueue<Runnable> queue = limit < 0 ? new LinkedBlockingQueue<>() : limit == 0 ? new SynchronousQueue<>() : new ArrayBlockingQueue<>(limit);
    var callers = Executors.newCachedThreadPool();
    RejectedExecutionHandler whenFull = switch (run.getOrDefault("whenFull", "reject")) {
      // Each request has a caller of its own.
      case "caller-runs" -> (task, full) -> callers.execute(task);
      case "drop-oldest" -> new ThreadPoolExecutor.DiscardOldestPolicy();
      default -> new ThreadPoolExecutor.DiscardPolicy();
    };
    var pool = new ThreadPoolExecutor((int) number.applyAsDouble("coreThreads"), (int) number.applyAsDouble("threads"),
        (long) (number.applyAsDouble("keepAlive") * 1000), TimeUnit.MILLISECONDS, queue, whenFull);
    pool.allowCoreThreadTimeOut(run.containsKey("coreTimeOut"));
    var draws = new SplittableRandom(Long.parseLong(run.get("seed")));
    var latency = new DoubleAdder();
    var answered = new AtomicLong();
    var sizes = new LongSummaryStatistics();
    double start = now(), warmUp = number.applyAsDouble("warmUp"), horizon = number.applyAsDouble("horizon");
    double rate = number.applyAsDouble("arrivalRate"), meanWork = number.applyAsDouble("blocking");
    for (double at = 0; at < horizon; at += draws.nextExponential() / rate) {
      sleepUntil(start + at);
      boolean counts = at >= warmUp;
      // Poisson arrivals see time averages.
      if (counts) sizes.accept(pool.getPoolSize());
      double sent = now(), work = draws.nextExponential() * meanWork;
      pool.execute(() -> {
        sleepUntil(now() + work);
        if (!counts) return;
        latency.add(now() - sent);
        answered.incrementAndGet();
      });
    }
    System.out.println("{\"id\":" + run.get("id") + ",\"meanLatency\":" + latency.sum() / answered.get() + ",\"liveThreads\":" + sizes.getAverage() + "}");
  }

  public static void main(String[] args) throws Exception {
    System.out.println("{\"version\":\"OpenJDK " + Runtime.version().feature() + "\"}");
    var loads = new ArrayList<Thread>();
    // The runs are flat objects whose values hold no comma.
    for (String text : new String(System.in.readAllBytes()).split("},")) {
      var run = new HashMap<String, String>();
      Pattern.compile("\"(\\w+)\":\"?([^,\"}]+)").matcher(text).results().forEach(pair -> run.put(pair.group(1), pair.group(2)));
      loads.add(new Thread(() -> load(run)));
    }
    loads.forEach(Thread::start);
    for (Thread load : loads) load.join();
    System.exit(0);
  }
}
