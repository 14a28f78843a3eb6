#include "promql/evaluation/account.h"

#include <algorithm>

namespace halab::promql {

std::unexpected<Error> Account::tooMany()
{
    return fail(ErrorKind::Limit, "query processing would load too many samples into memory in query execution");
}

Status Account::hold(std::int64_t samples)
{
    if (m_current + samples > m_max)
        return tooMany();
    m_current += samples;
    return {};
}

Status Account::hold(const Account& part)
{
    if (m_current + part.m_peak > m_max)
        return tooMany();
    notePeak(m_current + part.m_peak);
    m_current += part.m_current;
    return {};
}

void Account::Operands::add(const Block& operand)
{
    if (operand.rows.empty())
        return;
    m_elements.resize(m_steps);
    if (m_steps == 1)
        m_elements.front() += operand.rows.size();
    else
        operand.countSamples(m_elements);
}

Status Account::combine(const Operands& operands, const Block& result)
{
    // At each step its own elements of the operands and of the result are held, and all results before.
    std::vector<std::uint64_t> results;
    if (operands.m_steps == 1)
        results.assign(1, result.rows.size());
    else if (!result.rows.empty())
        result.countSamples((results.resize(operands.m_steps), results));
    auto kept = m_current;
    std::int64_t given = 0;
    const auto steps = std::max(results.size(), operands.m_elements.size());
    for (std::size_t step = 0; step < steps; ++step) {
        const auto elements = operands.m_elements.empty() ? 0 : static_cast<std::int64_t>(operands.m_elements[step]);
        const auto added = results.empty() ? 0 : static_cast<std::int64_t>(results[step]);
        if (kept + elements + added > m_max)
            return tooMany();
        notePeak(kept + elements + added);
        kept += added;
        given += added;
    }
    m_current = operands.m_before + given;
    notePeak();
    return {};
}

} // namespace halab::promql
