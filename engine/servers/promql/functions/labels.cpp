#include "base/regex.h"
#include "promql/functions.h"
#include "promql/named_groups.h"

// label_replace and label_join.

namespace halab::promql {

namespace label_family {

Result<Block> labelReplace(BlockCall& call)
{
    const auto& destination = call.text(1);
    const auto& replacement = call.text(2);
    const auto& source = call.text(3);
    const bool dotIsAll = call.semantics.dotMatchesNewline;
    const auto pattern = call.semantics.allowsQuotedNames ? normalizeNamedGroups(call.text(4)) : call.text(4);
    // A rule asks for the same expression at each evaluation, and compiling costs more than applying it.
    thread_local Result<Regex> regex = Regex::compileAnchored("");
    if (const std::string text = dotIsAll ? "(?s:" + pattern + ")" : pattern; !regex || regex->pattern() != text)
        regex = Regex::compileAnchored(text);
    if (!regex)
        return fail(ErrorKind::InvalidInput, "invalid regular expression in label_replace(): " + call.text(4));
    if (!isLabelName(destination, call.semantics))
        return fail(ErrorKind::InvalidInput, "invalid destination label name in label_replace(): " + destination);
    auto block = std::move(call.vector(0));
    block.settleNames();
    block.distinct = false;
    for (auto& row : block.rows) {
        // No match: the labels stay. An empty result removes the label.
        if (std::string value; regex->expandFirst(row.metric.get(source), replacement, value))
            row.metric.set(destination, value);
    }
    return block;
}

Result<Block> labelJoin(BlockCall& call)
{
    const auto& destination = call.text(1);
    const auto& separator = call.text(2);
    for (std::size_t i = 3; i < call.arguments.size(); ++i)
        if (!isLabelName(call.text(i), call.semantics))
            return fail(ErrorKind::InvalidInput, "invalid source label name in label_join(): " + call.text(i));
    if (!isLabelName(destination, call.semantics))
        return fail(ErrorKind::InvalidInput, "invalid destination label name in label_join(): " + destination);
    auto block = std::move(call.vector(0));
    block.settleNames();
    block.distinct = false;
    for (auto& row : block.rows) {
        std::string value;
        for (std::size_t i = 3; i < call.arguments.size(); ++i) {
            if (i > 3)
                value += separator;
            value += row.metric.get(call.text(i));
        }
        row.metric.set(destination, value);
    }
    return block;
}

} // namespace label_family

std::vector<Function> labelFunctions()
{
    using namespace label_family;
    using enum ValueType;
    return {
        {"label_replace", {Vector, String, String, String, String}, 0, Vector, labelReplace},
        {"label_join", {Vector, String, String, String}, -1, Vector, labelJoin},
    };
}

} // namespace halab::promql
