#pragma once

// The left pane of WatchPage. It shows each server's state and the log files being read, with buttons to copy or drill
// the cluster.

#include "exercise/snapshot.h"

#include <QFrame>
#include <QStringList>

class QPushButton;
class QVBoxLayout;

namespace halab::app {

class WrapLabel;

class WatchSummary : public QFrame {
    Q_OBJECT

public:
    explicit WatchSummary(QWidget* parent = nullptr);

    void reset(); ///< shows the state before the first response
    void show(const lab::Snapshot& snapshot);
    void setLogs(const QStringList& logs);
    void showLogError(const QString& error);
    /// Shows whether the servers are being copied. `error` is why the last copy failed, or empty.
    void setCopying(bool isCopying, const QString& error = {});
    QString text() const; ///< the server list, one line per server
    QPushButton* drillButton() const { return m_drillButton; }

Q_SIGNALS:
    void addLogRequested();
    void storyRequested(); ///< "Explain notifications…" was clicked
    void copyRequested(); ///< "Rehearse on a copy" was clicked
    void drillRequested();

private:
    QWidget* makeRehearsalSection();
    QWidget* makeLogsSection();

    WrapLabel* m_servers = nullptr;
    WrapLabel* m_logs = nullptr;
    WrapLabel* m_logErrorLabel = nullptr;
    QPushButton* m_explainButton = nullptr;
    WrapLabel* m_copyErrorLabel = nullptr;
    QPushButton* m_copyButton = nullptr;
    QPushButton* m_drillButton = nullptr;
    bool m_isCopying = false, m_anyServerResponds = false;
};

} // namespace halab::app
