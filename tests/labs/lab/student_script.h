#pragma once

// Performs actions in the syntax of lab.yaml on behalf of a student.

#include "base/yaml.h"
#include "lab/runner/solver.h"
#include "lab/student.h"
#include "support/sweep.h"

namespace halab::test::lab {

/// Performs `actions` and waits for their end. Returns false if one of them was rejected.
inline bool performAsStudent(halab::lab::Session& run, const std::vector<halab::lab::Action>& actions)
{
    halab::lab::Solver student(
        run, run.runner(), run.world().host("student")->clock(),
        [&](const std::string& text) { return resolveReference(run, text); }, halab::lab::Actor::Student);
    student.begin(actions);
    return run.world().runUntil(
               [&] {
                   student.tick();
                   return !student.isBusy();
               },
               std::chrono::hours{1}) &&
        student.error().empty();
}

/// Parses and performs comma-separated actions, such as "{stop: app}, {wait: 5s}".
inline bool performAsStudent(halab::lab::Session& run, const std::string& script)
{
    halab::lab::Reading reading("script");
    std::vector<halab::lab::Action> actions;
    halab::lab::loading::actions(yaml::load("[" + script + "]", "script").value(), actions, reading);
    return reading.complaints.empty() && performAsStudent(run, actions);
}

inline halab::lab::SessionOptions courseLabOptions(const QString& lab, const std::string& runtime = "simulated")
{
    return {.labFolder = sourceFolder() + "/labs/" + lab.toStdString(),
        .runtime = runtime,
        .timing = "classroom",
        .speed = 10,
        .headless = true,
        .solveCounts = true};
}

inline halab::lab::SessionOptions courseLabOptions(const LabVersion& version)
{
    auto options = courseLabOptions(version.name);
    options.part = version.part;
    return options;
}

} // namespace halab::test::lab
