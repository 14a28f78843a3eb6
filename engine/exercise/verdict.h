#pragma once

// The result of a check, a round or a whole exercise.

#include <string_view>

namespace halab::lab {

enum class Verdict { Unknown, Pass, Fail };

std::string_view verdictName(Verdict verdict);

} // namespace halab::lab
