#pragma once

// The form on the export page for what a lab doesn't specify: the target platform, timings, machine addresses, and the
// URLs for notifications and the heartbeat.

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
    /// Sets the number of address fields, which are shown for targets that need machines.
    void setMachineCount(int count);
    /// Returns the entered settings. Invalid fields are highlighted and treated as empty.
    deploy::Answers answers() const;
    /// Returns true if the last call of answers() found no invalid field.
    bool areUsable() const;
    /// Shows the error of the first invalid field, or else `receiverWarning`, which may be empty.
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
