#pragma once

// Helpers that let GUI tests wait for a condition instead of a fixed time.

#include "gui/kit/widgets/settled_layout.h"

#include <QCoreApplication>
#include <QTest>

#include <functional>
#include <utility>

namespace halab::test {

/// Only serves to end a hanging test, so it is long enough for any machine.
inline constexpr int patience = 120'000;

/// Processes events until `condition` holds. Returns false on timeout.
inline bool waitFor(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, patience); }

/// Detects when any widget is shown, hidden, moved or resized.
class Movements : public QObject {
public:
    Movements() { QCoreApplication::instance()->installEventFilter(this); }

    /// Returns true if a widget has changed since the last call.
    bool take() { return std::exchange(m_isSeen, false); }

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        const auto type = event->type();
        m_isSeen =
            m_isSeen || type == QEvent::Show || type == QEvent::Hide || type == QEvent::Move || type == QEvent::Resize;
        return false;
    }

private:
    bool m_isSeen = false;
};

/// Processes deferred widget and layout events until no widget changes any more. Does not paint or wait for responses
/// from a lab; Student has a function that also waits for those.
inline void comeToRest()
{
    constexpr int roundsMax = 100; // a layout that needs more never settles
    Movements movements;
    for (int round = 0; round < roundsMax; ++round) {
        for (const auto type : {QEvent::MetaCall, QEvent::PolishRequest, QEvent::DeferredDelete})
            QCoreApplication::sendPostedEvents(nullptr, type);
        app::settleLayouts();
        if (!movements.take())
            return;
    }
    QFAIL("the layout does not come to rest");
}

} // namespace halab::test
