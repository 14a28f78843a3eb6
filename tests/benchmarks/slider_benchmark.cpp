// Measures how long a student waits for the result after moving a step's slider. The measurement runs from loading the
// lab to the last snapshot. Prints the slowest slider value's time for each timing profile.
//
//     benchmark_slider LAB_FOLDER...

#include "benchmarks/usage.h"
#include "lab/loading/loader.h"
#include "lab/pilot/variation_run.h"

#include <QCoreApplication>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

using namespace halab;

namespace {

template <class T> T valueOrExit(Result<T> result)
{
    if (!result) {
        std::fprintf(stderr, "benchmark_slider: %s\n", result.error().toString().c_str());
        std::exit(1);
    }
    return std::move(*result);
}

void measureSlider(const lab::Exercise& exercise, std::size_t step)
{
    double wall = 0, cpu = 0;
    for (std::size_t value = 0; value < exercise.steps[step].slider->values.size(); ++value) {
        const auto begin = benchmark::usageNow();
        const auto run = valueOrExit(lab::VariationRun::open(
            {.labFolder = exercise.folder, .timing = exercise.timing, .index = step, .sliderValueIndex = value}));
        while (!valueOrExit(run->advance())) { }
        (void)run->takeResult();
        wall = std::max(wall, benchmark::usageNow().wall - begin.wall);
        cpu = std::max(cpu, benchmark::usageNow().cpu - begin.cpu);
    }
    std::printf("%-20s %-10s the slowest value: %.2f s on the clock, %.2f s of processor time\n", exercise.id.c_str(),
        exercise.timing.c_str(), wall, cpu);
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const auto machine = makeMachineHost();
    for (const auto& argument : QCoreApplication::arguments().mid(1)) {
        const auto folder = argument.toStdString();
        const auto timings = valueOrExit(lab::loadExercise(machine->host().disk(), folder)).timings;
        for (const auto& timing : timings) {
            const auto exercise = valueOrExit(lab::loadExercise(machine->host().disk(), folder, timing));
            for (std::size_t step = 0; step < exercise.steps.size(); ++step) {
                if (exercise.steps[step].slider)
                    measureSlider(exercise, step);
            }
        }
    }
}
