#pragma once

// A question of PromQL as both programs get it, and when their answers count as the same.

#include "support/http_connection.h"

#include <functional>
#include <string>
#include <vector>

namespace halab::test {

struct Question {
    std::string expression;
    bool isRange = false;
    std::string time, start, end, step; ///< as the API takes them

    std::string form() const;
    std::string path() const { return isRange ? "/api/v1/query_range" : "/api/v1/query"; }
    std::string text() const; ///< for a report
};

using Answer = HttpConnection::Answer;

enum class Verdict {
    Same, ///< byte for byte
    RandomOrder, ///< the original itself answers in changing orders; otherwise the same
    RandomSum, ///< the original's last digits change from answer to answer, or its choice among equals; ours lies
               ///< within
    Different,
};

/// Removes the position from an error about an operator, if the tests compare with Prometheus 3.5. That release takes
/// the parenthesis of a label list for the end of the left operand, and reports a position before the operator. HA Lab
/// reports the operator, as 2.42 and 2.53 do.
std::string withoutOperatorPosition(const std::string& message);

/// Parts of a range or of a subquery pass through a Go map in the original: from there on the order of series is
/// random, and with it the last digits of sums and averages, which of several equal series topk takes, which duplicate
/// an error names. Therefore: where the answers differ, `askRealAgain` is asked a number of times, and only what the
/// original itself was seen to vary is forgiven.
Verdict compareAnswers(const Answer& real, const Answer& ours, const std::function<Answer()>& askRealAgain);

} // namespace halab::test
