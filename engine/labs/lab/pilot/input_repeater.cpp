#include "lab/pilot/input_repeater.h"

#include "host/fast_forward.h"
#include "lab/runner/runner.h"

#include <algorithm>

namespace halab::lab {

InputRepeater::InputRepeater(journal::JournaledSession& run, std::vector<journal::JournalEntry> inputs)
    : m_run(run)
    , m_inputs(std::move(inputs))
{
}

void InputRepeater::poll()
{
    if (m_next > 0 || m_inputs.empty() || !m_run.runner().isReady() || m_run.isResuming() ||
        m_run.runner().isPreparing())
        return;
    repeatDueInputs();
}

void InputRepeater::repeatDueInputs()
{
    constexpr Duration distanceMax = std::chrono::minutes{3};
    const auto at = m_inputs[m_next].position.at;
    for (; m_next < m_inputs.size() && m_inputs[m_next].position.at == at; ++m_next) {
        const auto& input = m_inputs[m_next].input;
        if (const auto* command = std::get_if<journal::CommandInput>(&input))
            (void)m_run.perform(command->command, command->by); // the journal also holds rejected commands
        else if (const auto* request = std::get_if<journal::HttpRequestInput>(&input))
            m_run.request(request->node, request->request, request->timeout, [](const auto& /*response*/) {});
    }
    setFastForward(m_run.world(), m_next < m_inputs.size());
    if (m_next == m_inputs.size())
        return;
    m_timer = m_run.world().host("student")->clock().after(
        std::min(m_inputs[m_next].position.at - at, distanceMax), [this] { repeatDueInputs(); });
}

} // namespace halab::lab
