#pragma once

// What an export asks: where the servers will run, and what the lab cannot know.

#include "export/target.h"

#include <QWidget>

class QGridLayout;
class QLineEdit;

namespace halab::app {

class PairList;
class TabStrip;
class WrapLabel;

class ExportQuestions : public QWidget {
    Q_OBJECT

public:
    explicit ExportQuestions(QWidget* parent = nullptr);

    const deploy::Target& target() const;
    /// How many machines a target that asks for them needs.
    void setMachineCount(int count);
    /// As far as they can be used. A wrong one is marked, and the files are shown as without it.
    deploy::Answers answers() const;
    bool areUsable() const;
    /// What is wrong with the answers, or else what was found about where notifications go.
    void complain(const QString& aboutNotifications);

    PairList* targets() const { return m_targets; }

Q_SIGNALS:
    void changed();

private:
    void look();
    QList<QLineEdit*> fields() const;

    PairList* m_targets = nullptr;
    TabStrip* m_timings = nullptr;
    QWidget* m_machinesBox = nullptr;
    QGridLayout* m_machineGrid = nullptr;
    QList<QLineEdit*> m_machines;
    QLineEdit* m_notifications = nullptr;
    WrapLabel* m_mistake = nullptr;
    QLineEdit* m_heartbeat = nullptr;
};

} // namespace halab::app
