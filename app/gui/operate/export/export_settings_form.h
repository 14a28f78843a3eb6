#pragma once

// The form on the export page for what a lab doesn't specify: the target platform, timings, releases, names, machine
// addresses, and the URLs for notifications and the heartbeat.

#include "export/target.h"

#include <QWidget>

#include <set>
#include <string>
#include <vector>

class QCheckBox;
class QGridLayout;
class QLineEdit;

namespace halab::app {

class PairList;
class TabStrip;
class WrapLabel;

class ExportSettingsForm : public QWidget {
    Q_OBJECT

public:
    explicit ExportSettingsForm(QWidget* parent = nullptr);

    const exports::ExportTarget& target() const;
    /// Creates an address field for each machine. The fields are shown only if the selected export platform
    /// needs such addresses.
    void setMachines(const std::vector<exports::ExportedMachine>& machines);
    /// Offers to leave out the lab's sample targets, if there are any `addresses`.
    void setSampleTargets(const std::set<std::string>& addresses);
    /// Returns the field that supplies `value`. For a sample target, also sets that field to leave it out.
    QWidget* supplyValue(const exports::MissingValue& value);
    /// Selects the target `name`, unless the user has already chosen one.
    void suggestTarget(const QString& name);
    /// Fills in the settings of an earlier export. Call it after setMachines().
    void setAnswers(const exports::ProjectSettings& settings);
    /// Returns the entered settings. Invalid fields are highlighted and treated as empty. An empty machine address
    /// falls back to the field's example address.
    exports::ExportOptions answers() const;
    /// Returns true if the last call of answers() found no invalid field.
    bool isValid() const;
    /// Shows the error of the first invalid field, or else says which field `exported` lacks or does not use.
    void showErrors(const exports::ExportResult& exported);

    PairList* targets() const { return m_targets; }

Q_SIGNALS:
    /// `isTyped` is true after a change of a text, which more changes are likely to follow.
    void changed(bool isTyped);

private:
    void onChoiceChanged();
    void addReleaseFields();
    void showFieldsOfTarget();
    bool isForDebian() const;
    QList<QLineEdit*> activeFields() const;

    PairList* m_targets = nullptr;
    bool m_isTargetChosen = false;
    TabStrip* m_timings = nullptr;
    QWidget* m_releasesBox = nullptr;
    QLineEdit* m_prometheusReleaseField = nullptr;
    QLineEdit* m_alertmanagerReleaseField = nullptr;
    QCheckBox* m_debian13Box = nullptr;
    QCheckBox* m_noSamplesBox = nullptr;
    QWidget* m_machinesBox = nullptr;
    QWidget* m_namesBox = nullptr;
    QLineEdit* m_nameField = nullptr;
    QLineEdit* m_namespaceField = nullptr;
    QWidget* m_namespaceHeading = nullptr;
    QGridLayout* m_machineGrid = nullptr;
    QList<QLineEdit*> m_machineFields;
    std::vector<exports::ExportedMachine> m_machines;
    QLineEdit* m_notificationUrlField = nullptr;
    WrapLabel* m_errorLabel = nullptr;
    QLineEdit* m_heartbeatUrlField = nullptr;
};

} // namespace halab::app
