#pragma once

// Beside the picture of a running cluster: that nothing can be changed, how each server is, and which logs are read.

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

    void begin(); ///< nothing is known yet
    void show(const lab::Snapshot& snapshot);
    void setLogs(const QStringList& logs);
    void complain(const QString& why); ///< about a log
    /// The servers are being copied, or `why` that has failed.
    void setCopying(bool isCopying, const QString& why = {});
    QString text() const; ///< about the servers
    QPushButton* drillButton() const { return m_drill; }

Q_SIGNALS:
    void logWanted(); ///< one more is to be read
    void storyWanted(); ///< why notifications came
    void copyWanted(); ///< into a cluster where a failure can be rehearsed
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
    bool m_isCopying = false, m_hasAnswers = false; ///< of at least one server
};

} // namespace halab::app
