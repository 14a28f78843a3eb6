#include "promql/evaluation/label_parts.h"
#include "promql/evaluation/operators.h"
#include "promql/go_math.h"
#include "promql/native/evaluation.h"

#include <cmath>

namespace halab::promql {

Outcome applyOperator(Token op, double left, double right)
{
    switch (op) {
    case Token::Add:
        return {left + right};
    case Token::Sub:
        return {left - right};
    case Token::Mul:
        return {left * right};
    case Token::Div:
        return {left / right};
    case Token::Mod:
        return {std::fmod(left, right)};
    case Token::Pow:
        return {goPow(left, right)};
    case Token::Atan2:
        return {goAtan2(left, right)};
    case Token::EqualEqual:
        return {left, left == right};
    case Token::NotEqual:
        return {left, left != right};
    case Token::Greater:
        return {left, left > right};
    case Token::Less:
        return {left, left < right};
    case Token::GreaterEqual:
        return {left, left >= right};
    case Token::LessEqual:
        return {left, left <= right};
    default:
        return {left, false};
    }
}

Outcome applyOperator(const Semantics& semantics, Token op, double left, double right)
{
    if (semantics.histograms != nullptr && (native::isBoxedHistogram(left) || native::isBoxedHistogram(right)))
        return native::applyBinaryOperator(*semantics.histograms, op, left, right);
    return applyOperator(op, left, right);
}

bool dropsName(Token op, const Semantics& semantics)
{
    return !isComparison(op) && !isSetOperator(op) && (op != Token::Atan2 || semantics.dropsNameOfAtan2);
}

Block binaryScalars(const BinaryContext& context, Block left, const Block& right)
{
    const auto op = context.node.op;
    for (std::size_t step = 0; step < left.values.size(); ++step) {
        const auto outcome = applyOperator(op, left.values[step], right.values[step]);
        left.values[step] = isComparison(op) ? (outcome.keep ? 1.0 : 0.0) : outcome.value;
    }
    return left;
}

Block binaryVectorScalar(const BinaryContext& context, Block vector, std::span<const double> scalar, bool swapped)
{
    const auto& node = context.node;
    const bool comparison = isComparison(node.op);
    mapCells(vector, context.stop, [&](double own, std::size_t step) {
        const auto outcome = swapped ? applyOperator(context.semantics, node.op, scalar[step], own)
                                     : applyOperator(context.semantics, node.op, own, scalar[step]);
        if (outcome.isNothing)
            return absentCell();
        if (node.returnBool)
            return outcome.keep ? 1.0 : 0.0;
        // A comparison keeps the vector's value, on whichever side it stands.
        return !comparison ? outcome.value : outcome.keep ? own : absentCell();
    });
    if ((comparison && !node.returnBool) || context.semantics.histograms != nullptr)
        vector.tidy();
    if (dropsName(node.op, context.semantics) || node.returnBool)
        vector.dropNames();
    return vector;
}

namespace set_operators {

/// Which parts of label sets have an element, step by step.
class Presence {
public:
    Presence(const Block& block, const std::vector<std::uint32_t>& partOf, std::size_t parts, std::size_t steps)
        : m_steps(steps)
        , m_present(parts * steps)
    {
        for (std::size_t i = 0; i < block.rows.size(); ++i) {
            auto cell = partOf[i] * steps + block.rows[i].first;
            for (const double v : block.cells(block.rows[i])) {
                if (!isAbsent(v))
                    m_present[cell] = true;
                ++cell;
            }
        }
    }

    bool has(std::uint32_t part, std::size_t step) const { return m_present[part * m_steps + step]; }

private:
    std::size_t m_steps;
    std::vector<bool> m_present;
};

/// Leaves the elements whose part is there, or is not.
void filter(Block& block, const std::vector<std::uint32_t>& partOf, const Presence& presence, bool wanted)
{
    for (std::size_t i = 0; i < block.rows.size(); ++i) {
        auto step = static_cast<std::size_t>(block.rows[i].first);
        for (double& cell : block.cells(block.rows[i])) {
            if (presence.has(partOf[i], step) != wanted)
                cell = absentCell();
            ++step;
        }
    }
    block.tidy();
}

} // namespace set_operators

void appendAll(Block& block, Block&& other)
{
    const auto offset = block.values.size();
    block.values.insert(block.values.end(), other.values.begin(), other.values.end());
    for (auto& row : other.rows) {
        block.rows.push_back(std::move(row));
        block.rows.back().at += offset;
    }
}

Result<Block> binaryVectors(const BinaryContext& context, Block left, Block right)
{
    const auto& node = context.node;
    if (!isSetOperator(node.op))
        return join(context, std::move(left), std::move(right));
    if (left.rows.empty() && right.rows.empty())
        return left;
    // Names count only where a label list says so, and then as they are.
    left.settleNames();
    right.settleNames();
    PartIndex index(LabelPart(node.matching->labels, node.matching->on, false));
    const auto leftParts = index.insert(left);
    const auto rightParts = index.insert(right);
    if (node.op == Token::Or) {
        const set_operators::Presence presence(left, leftParts, index.size(), context.steps);
        set_operators::filter(right, rightParts, presence, false);
        appendAll(left, std::move(right));
        left.distinct = context.steps == 1;
        return left;
    }
    const set_operators::Presence presence(right, rightParts, index.size(), context.steps);
    set_operators::filter(left, leftParts, presence, node.op == Token::And);
    return left;
}

} // namespace halab::promql
