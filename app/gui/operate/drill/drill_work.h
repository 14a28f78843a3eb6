#pragma once

// Runs a drill beside the window, or between its frames where there is one thread, and brings back what is known.

#include "analysis/causes/drilled.h"

#include <QObject>

#include <atomic>
#include <memory>

namespace halab::app {

struct DrillNews {
    deploy::Drilled drilled = {};
    std::shared_ptr<const lab::drill::Scenario> scenario = {};
    bool isExplaining = false;
    bool isOver = false; ///< the last news of this drill
};

class DrillWork : public QObject {
    Q_OBJECT

public:
    explicit DrillWork(QObject* parent);
    ~DrillWork() override;

    /// As in a browser, also where there are threads.
    void useOneThread() { m_isInSteps = true; }

    /// Of the drill before, nothing more is heard.
    void begin(const deploy::Subject& subject, const lab::drill::Options& options);
    /// It ends soon, with news of what is known.
    void stop();
    /// Answered by recorded or failed, unless another one is asked for before that.
    void record(const std::shared_ptr<const lab::drill::Scenario>& scenario, const lab::drill::Finding& finding);
    /// Nothing more is heard, of a drill or of a recording.
    void drop();

Q_SIGNALS:
    void progressed(const halab::app::DrillNews& news);
    void recorded(const QByteArray& file);
    void failed(const QString& why); ///< of a recording

private:
    /// Shared with the work. On the window's thread, work that is still wanted means that this object lives.
    struct Wish {
        std::atomic<bool> isWanted = true, isStopped = false;
    };
    static std::shared_ptr<Wish> renew(std::shared_ptr<Wish>& wish);

    std::shared_ptr<Wish> m_drill, m_recording;
    bool m_isInSteps;
};

} // namespace halab::app
