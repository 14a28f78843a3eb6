#include "exercise/verdict.h"

namespace halab::lab {

std::string_view verdictName(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Unknown:
        return "unknown";
    case Verdict::Pass:
        return "pass";
    case Verdict::Fail:
        return "fail";
    }
    return {};
}

} // namespace halab::lab
