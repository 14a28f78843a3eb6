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

    void begin(); ///< shows the state before the first response
    void show(const lab::Snapshot& snapshot);
    void setLogs(const QStringList& logs);
    void complain(const QString& why);
    /// Shows whether the servers are being copied. `error` is why the last copy failed, or empty.
    void setCopying(bool isCopying, const QString& why = {});
    QString text() const; ///< the server list, one line per server
    QPushButton* drillButton() const { return m_drill; }

Q_SIGNALS:
    void logWanted();
    void storyWanted(); ///< "Explain notifications…" was clicked
    void copyWanted(); ///< "Rehearse on a copy" was clicked
    void drillWanted();

private:
    QWidget* makeRehearsal();
    QWidget* makeLogs();

    WrapLabel* m_servers = nullptr;
    WrapLabel* m_logs = nullptr;
    WrapLabel* m_complaint = nullptr;
    QPushButton* m_story = nullptr;
    WrapLabel* m_copyFault = nullptr;
    QPushButton* m_copy = nullptr;
    QPushButton* m_drill = nullptr;
    bool m_isCopying = false, m_hasAnswers = false;
};

} // namespace halab::app
