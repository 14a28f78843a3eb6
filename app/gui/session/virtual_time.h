#pragma once

// Lets the time of a simulated lab pass on the engine thread: as fast as was asked for, or, where something is waited
// for, as fast as this machine can. Neither changes what happens in it.

#include "lab/session.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <functional>

namespace halab::app {

class VirtualTime : public QObject {
    Q_OBJECT

public:
    explicit VirtualTime(QObject* parent = nullptr);

    /// For worlds on real time it does nothing. `session` has to live until end().
    void begin(lab::Session& session);
    void end();

    /// After Session::run(): whether it waits for something.
    void setUntil(lab::RunUntil until);
    /// The steps of somebody who comes back are played again: nobody wants to watch.
    void setHurrying(bool on);
    /// In a pause nothing would be answered: lets the little time pass that an answer takes.
    void letAnswer(const std::function<bool()>& isAnswered);

Q_SIGNALS:
    /// What was waited for has not come for a long time of the lab, which stands still now.
    void waitedInVain();

private:
    void pass();
    void hurry();

    lab::Session* m_session = nullptr;
    QTimer m_timer;
    QElapsedTimer m_sinceLast;
    bool m_isWaiting = false, m_isHurrying = false;
    Time m_waitsSince = zeroTime;
};

} // namespace halab::app
