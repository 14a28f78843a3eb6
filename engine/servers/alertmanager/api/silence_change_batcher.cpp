#include "alertmanager/api/silence_change_batcher.h"

#include <utility>

namespace halab::alertmanager::api {

DeferredResponse SilenceChangeBatcher::enqueue(Change change, StoreErrorHandler onStoreError)
{
    const auto pending = std::make_shared<PendingChange>(
        PendingChange{std::move(change), std::move(onStoreError), m_host.trace().currentCause(), std::nullopt});
    m_pending.push_back(pending);
    if (!m_applyTimer.isRunning())
        m_applyTimer = m_host.clock().after({}, [this] { applyPending(); });
    return DeferredResponse([pending] { return pending->response; });
}

void SilenceChangeBatcher::applyPending()
{
    const auto batch = std::exchange(m_pending, {});
    const auto stored = m_silences.together([&] {
        for (const auto& pending : batch) {
            const auto causeScope = m_host.trace().because(pending->cause);
            pending->response = pending->change();
        }
    });
    if (stored)
        return;
    for (const auto& pending : batch)
        if (pending->response->status == 200)
            pending->response = pending->onStoreError(stored.error());
}

} // namespace halab::alertmanager::api
