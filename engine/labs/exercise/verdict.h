#pragma once

// The result of a check, a round or a whole exercise.

#include <string_view>

namespace halab::lab {

enum class ExerciseVerdict { Unknown, Pass, Fail };

std::string_view verdictName(ExerciseVerdict verdict);

} // namespace halab::lab
