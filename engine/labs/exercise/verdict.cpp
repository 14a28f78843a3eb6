#include "exercise/verdict.h"

namespace halab::lab {

std::string_view verdictName(ExerciseVerdict verdict)
{
    switch (verdict) {
    case ExerciseVerdict::Unknown:
        return "unknown";
    case ExerciseVerdict::Pass:
        return "pass";
    case ExerciseVerdict::Fail:
        return "fail";
    }
    return {};
}

} // namespace halab::lab
