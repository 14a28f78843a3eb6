#pragma once

// The left pane of WatchPage. It shows each server's state and the log files being read, with buttons to copy or drill
// the cluster.

#include "exercise/snapshot.h"

#include <QFrame>
#include <QStringList>

class QPushButton;

namespace halab::app {

class WrapLabel;

class WatchSummary : public QFrame {
    Q_OBJECT

public:
    explicit WatchSummary(QWidget* parent = nullptr);

    /// Shows the initial "Asking the servers…" state, which applies until the watched servers first respond.
    void reset();
    void show(const lab::Snapshot& snapshot);
    void setLogs(const QStringList& logs);
    void showLogError(const QString& error);
    /// Shows whether the watched servers are currently being copied into a lab. `error` says why the last attempt to
    /// copy them failed, and is otherwise empty.
    void setCopying(bool isCopying, const QString& error = {});
    QString text() const; ///< the server list, one line per server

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
