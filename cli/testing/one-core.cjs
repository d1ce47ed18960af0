// Preloaded into commands, so that they start one worker unless `--jobs` asks for more. A second one costs more than small runs do.
require('node:os').availableParallelism = () => 1
