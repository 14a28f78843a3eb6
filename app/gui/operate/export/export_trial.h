#pragma once

// Tries an export beside the window's thread, and shows how far it has come.

#include "export/target.h"

#include <QProgressBar>
#include <QTimer>

#include <atomic>
#include <memory>

namespace halab::app {

class ExportTrial : public QProgressBar {
    Q_OBJECT

public:
    explicit ExportTrial(QWidget* parent);
    ~ExportTrial() override;

    /// Ends the trial before. This one begins after a pause in which the answers may change again, or if `waits` only
    /// when it is needed.
    void prepare(deploy::Export what, bool waits);
    /// At once, unless it has begun.
    void begin();
    void end();

Q_SIGNALS:
    void progressed(const QString& sentence);
    void finished(const halab::deploy::Export& tried);

private:
    deploy::Export m_export;
    QTimer m_pause;
    std::shared_ptr<std::atomic<bool>> m_isWanted; ///< of the trial that runs; null = none does
};

} // namespace halab::app
