#pragma once

// Maps the rules of `halab check`, and the causes of `halab drill` and `halab explain`, to the exercise of the course
// that teaches them. The table is compiled in, so that a report loads no lab. A test compares it with labs/course.yaml.

#include <span>
#include <string>
#include <string_view>

namespace halab::json {
class Writer;
} // namespace halab::json

namespace halab::explain {

struct TeachingExercise {
    int number = 0; ///< The number that `halab run` takes.
    std::string_view lab; ///< The lab's folder name.
    std::string_view findingIds; ///< The IDs of the rules and causes that it teaches, separated by spaces.
};

std::span<const TeachingExercise> teachingExercises();

/// Returns the exercise that teaches the rule or cause `findingId`, or nullptr. Accepts a cause's aliases.
const TeachingExercise* findTeachingExercise(std::string_view findingId);

/// Returns "Exercise 9 teaches this: halab run 9", or an empty string if no exercise does.
std::string formatExerciseCommand(std::string_view findingId);
/// Returns the same reference without the command, for the window.
std::string formatExerciseReference(std::string_view findingId);
/// Adds `"exercise": {"number": 9, "lab": "split-brain"}` to the open JSON object, if an exercise teaches the finding.
void writeExerciseField(json::Writer& out, std::string_view findingId);

} // namespace halab::explain
