#pragma once

// How the window's tests wait: for a condition, and never for a time.

#include "gui/kit/widgets/settled_layout.h"

#include <QCoreApplication>
#include <QTest>

#include <functional>
#include <utility>

namespace halab::test {

/// In milliseconds. It only ends a test that hangs, so it is long enough for any machine.
inline constexpr int patience = 120'000;

inline bool waitFor(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, patience); }

/// Notices when any widget comes, goes or changes its place.
class Movements : public QObject {
public:
    Movements() { QCoreApplication::instance()->installEventFilter(this); }

    /// Whether there was one since the last call.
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

/// Carries out what widgets and layouts have put off, until nothing moves any more. It paints nothing.
/// Student::rest() also waits for the answers of a lab.
inline void comeToRest()
{
    constexpr int roundsMax = 100; // more is a layout that never rests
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
