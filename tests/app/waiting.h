#pragma once

// Helpers that let GUI tests wait for a condition instead of a fixed time.

#include "gui/kit/widgets/layout_flush.h"

#include <QCoreApplication>
#include <QTest>

#include <functional>
#include <utility>

namespace halab::test {

/// Timeout for waits in GUI tests. It exists only to end a hanging test, so it is long enough for very slow machines.
inline constexpr int waitTimeoutMs = 120'000;

/// Processes events until `condition` holds. Returns false on timeout.
inline bool waitFor(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, waitTimeoutMs); }

/// Detects when any widget is shown, hidden, moved or resized.
class LayoutChangeSpy : public QObject {
public:
    LayoutChangeSpy() { QCoreApplication::instance()->installEventFilter(this); }

    /// Returns true if a widget has changed since the last call.
    bool takeChanged() { return std::exchange(m_hasChanged, false); }

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        const auto type = event->type();
        m_hasChanged = m_hasChanged || type == QEvent::Show || type == QEvent::Hide || type == QEvent::Move ||
            type == QEvent::Resize;
        return false;
    }

private:
    bool m_hasChanged = false;
};

/// Processes deferred widget and layout events until no widget changes any more. Does not paint or wait for responses
/// from a lab; Student has a function that also waits for those.
inline void waitForStableLayout()
{
    constexpr int roundsMax = 100; // a layout that needs more never settles
    LayoutChangeSpy layoutChanges;
    for (int round = 0; round < roundsMax; ++round) {
        for (const auto type : {QEvent::MetaCall, QEvent::PolishRequest, QEvent::DeferredDelete})
            QCoreApplication::sendPostedEvents(nullptr, type);
        app::flushLayoutRequests();
        if (!layoutChanges.takeChanged())
            return;
    }
    QFAIL("the layout does not come to rest");
}

} // namespace halab::test
