#include "gui/operate/export/export_settings_form.h"

#include "base/i18n.h"
#include "base/text.h"
#include "export/plan.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/check_box.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/export/pair_list.h"

#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

QLineEdit* makeField(const char* name, const QString& title, const QString& placeholder, QWidget* parent)
{
    auto* field = new QLineEdit(parent);
    field->setObjectName(QString::fromLatin1(name));
    field->setAccessibleName(title);
    field->setPlaceholderText(placeholder);
    field->setMaxLength(2000);
    return field;
}

} // namespace

ExportSettingsForm::ExportSettingsForm(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    const auto addHeading = [&](const QString& text, QWidget* owner, QVBoxLayout* layout) {
        layout->addSpacing(6);
        layout->addWidget(makePlainLabel(text, "section", owner));
    };

    column->addWidget(makePlainLabel(tr("Where will it run?"), "section", this));
    m_targets = new PairList(tr("Where will it run?"), this);
    m_targets->setObjectName(QStringLiteral("exportTargets"));
    QList<PairList::Row> rows;
    for (const auto& target : exports::exportTargets())
        rows.append({.id = QString::fromUtf8(target.name),
            .text = QString::fromUtf8(target.name),
            .detail = QString::fromStdString(I18n::tr(std::string(target.description).c_str()))});
    m_targets->show(rows);
    m_targets->setCurrent(QStringLiteral("compose"));
    column->addWidget(m_targets);

    addHeading(tr("Timings"), this, column);
    m_timings = new TabStrip(this, TabStrip::Look::Segments);
    m_timings->setObjectName(QStringLiteral("exportTimings"));
    m_timings->setAccessibleName(tr("Timings"));
    m_timings->setTabs({{.id = QStringLiteral("production"),
                            .title = tr("Production"),
                            .about = tr("Replaces intervals in the files that are too short for production.")},
        {.id = QStringLiteral("lab"),
            .title = tr("As in the files"),
            .about = tr("Keeps the intervals in the files.")}});
    column->addWidget(m_timings);
    addReleaseFields();

    m_namesBox = new QWidget(this);
    auto* names = new QGridLayout(m_namesBox);
    names->setContentsMargins(0, 6, 0, 0);
    m_nameField = makeField("exportName", tr("Name"), {}, m_namesBox);
    m_nameField->setToolTip(tr("Tells this export from other monitoring in the same place."));
    m_namespaceField = makeField("exportNamespace", tr("Namespace"),
        QString::fromStdString(std::string(exports::defaultExportNamespace)), m_namesBox);
    m_namespaceHeading = makePlainLabel(tr("Namespace"), "section", m_namesBox);
    names->addWidget(makePlainLabel(tr("Name"), "section", m_namesBox), 0, 0);
    names->addWidget(m_nameField, 1, 0);
    names->addWidget(m_namespaceHeading, 0, 1);
    names->addWidget(m_namespaceField, 1, 1);
    column->addWidget(m_namesBox);

    m_machinesBox = new QWidget(this);
    auto* machines = new QVBoxLayout(m_machinesBox);
    machines->setContentsMargins(0, 0, 0, 0);
    addHeading(tr("Addresses of the machines"), m_machinesBox, machines);
    m_machineGrid = new QGridLayout;
    machines->addLayout(m_machineGrid);
    column->addWidget(m_machinesBox);

    addHeading(tr("Notifications go to"), this, column);
    m_notificationUrlField =
        makeField("exportNotifications", tr("Notifications go to"), tr("the receivers in the files"), this);
    column->addWidget(m_notificationUrlField);
    addHeading(tr("The heartbeat goes to"), this, column);
    m_heartbeatUrlField =
        makeField("exportHeartbeat", tr("The heartbeat goes to"), tr("a service that warns you when it stops"), this);
    m_heartbeatUrlField->setToolTip(
        tr("Use a service outside your network that warns you when no heartbeat has come for 15 minutes."));
    column->addWidget(m_heartbeatUrlField);

    m_noSamplesBox = new CheckBox(tr("Leave out the lab's sample job"), this);
    m_noSamplesBox->setObjectName(QStringLiteral("exportNoSamples"));
    m_noSamplesBox->hide();
    connect(m_noSamplesBox, &QCheckBox::toggled, this, &ExportSettingsForm::onChoiceChanged);
    column->addSpacing(6);
    column->addWidget(m_noSamplesBox);

    m_errorLabel = makePlainLabel({}, "error", this);
    m_errorLabel->setObjectName(QStringLiteral("exportMistake"));
    m_errorLabel->hide();
    column->addWidget(m_errorLabel);

    connect(m_targets, &PairList::selectedByUser, this, [this] { m_isTargetChosen = true; });
    connect(m_targets, &PairList::selectedByUser, this, &ExportSettingsForm::onChoiceChanged);
    connect(m_timings, &TabStrip::currentChanged, this, &ExportSettingsForm::onChoiceChanged);
    for (auto* field : {m_nameField, m_namespaceField, m_notificationUrlField, m_heartbeatUrlField})
        connect(field, &QLineEdit::textChanged, this, [this] { Q_EMIT changed(true); });
    showFieldsOfTarget();
}

void ExportSettingsForm::addReleaseFields()
{
    m_releasesBox = new QWidget(this);
    auto* grid = new QGridLayout(m_releasesBox);
    grid->setContentsMargins(0, 6, 0, 0);
    const auto addField = [&](const char* name, const QString& program, int column) {
        auto* field = makeField(name, tr("Release of %1").arg(program), tr("default release"), m_releasesBox);
        field->setToolTip(
            tr("Enter a release, or recommended. By default, the export keeps the release in your files."));
        grid->addWidget(makePlainLabel(program, "section", m_releasesBox), 0, column);
        grid->addWidget(field, 1, column);
        connect(field, &QLineEdit::textChanged, this, [this] { Q_EMIT changed(true); });
        return field;
    };
    m_prometheusReleaseField = addField("exportPrometheusRelease", QStringLiteral("Prometheus"), 0);
    m_alertmanagerReleaseField = addField("exportAlertmanagerRelease", QStringLiteral("Alertmanager"), 1);
    layout()->addWidget(m_releasesBox);
    m_debian13Box = new CheckBox(tr("Only for Debian 13"), this);
    m_debian13Box->setObjectName(QStringLiteral("exportDebian13"));
    m_debian13Box->setToolTip(tr("Keeps the settings and receivers that Debian 12 lacks, such as Teams."));
    connect(m_debian13Box, &QCheckBox::toggled, this, &ExportSettingsForm::onChoiceChanged);
    layout()->addWidget(m_debian13Box);
}

bool ExportSettingsForm::isForDebian() const { return exports::platformTraitsOf(target()).isForDebian; }

void ExportSettingsForm::showFieldsOfTarget()
{
    m_releasesBox->setVisible(!isForDebian());
    m_debian13Box->setVisible(isForDebian());
    m_machinesBox->setVisible(target().needsMachineAddresses);
    m_namesBox->setVisible(!target().defaultName.empty());
    m_nameField->setPlaceholderText(
        target().hasNamespace ? sanitizeLine(std::string(target().defaultName)) : tr("optional"));
    m_namespaceHeading->setVisible(target().hasNamespace);
    m_namespaceField->setVisible(target().hasNamespace);
}

void ExportSettingsForm::setMachines(const std::vector<exports::ExportedMachine>& machines)
{
    m_machines = machines;
    const int count = int(machines.size());
    while (m_machineFields.size() < count) {
        const int number = int(m_machineFields.size());
        auto* field = makeField("", {}, {}, m_machinesBox);
        field->setObjectName(QStringLiteral("exportMachine%1").arg(number + 1));
        auto* label = new QLabel(m_machinesBox);
        m_machineGrid->addWidget(label, number, 0);
        m_machineGrid->addWidget(field, number, 1);
        connect(field, &QLineEdit::textChanged, this, [this] { Q_EMIT changed(true); });
        setTabOrder(m_machineFields.isEmpty() ? m_namespaceField : m_machineFields.last(), field);
        m_machineFields << field;
    }
    const auto labelAt = [this](
                             int row) { return static_cast<QLabel*>(m_machineGrid->itemAtPosition(row, 0)->widget()); };
    while (m_machineFields.size() > count) {
        delete m_machineFields.takeLast();
        delete labelAt(int(m_machineFields.size()));
    }
    for (int row = 0; row < count; ++row) {
        const exports::ExportedMachine& machine = machines[std::size_t(row)];
        const auto name = sanitizeLine(machine.name);
        m_machineFields[row]->setPlaceholderText(sanitizeLine(machine.defaultAddress));
        labelAt(row)->setText(name);
        m_machineFields[row]->setAccessibleName(tr("Address of %1").arg(name));
    }
}

void ExportSettingsForm::setSampleTargets(const std::set<std::string>& addresses)
{
    m_noSamplesBox->setVisible(!addresses.empty());
    m_noSamplesBox->setToolTip(
        tr("These targets exist only in the lab: %1").arg(sanitizeLine(joined(addresses, ", "))));
}

QWidget* ExportSettingsForm::supplyValue(const exports::MissingValue& value)
{
    using Kind = exports::MissingValue::Kind;
    if (value.isSampleTarget) {
        m_noSamplesBox->setChecked(true);
        return m_noSamplesBox;
    }
    if (value.kind != Kind::MachineAddress)
        return value.kind == Kind::HeartbeatUrl ? m_heartbeatUrlField : m_notificationUrlField;
    const auto machine = std::ranges::find(m_machines, value.machine, &exports::ExportedMachine::name);
    return m_machineFields.value(machine - m_machines.begin(), m_machineFields.value(0));
}

void ExportSettingsForm::suggestTarget(const QString& name)
{
    if (!m_isTargetChosen)
        m_targets->setCurrent(name);
    showFieldsOfTarget();
}

void ExportSettingsForm::setAnswers(const exports::ProjectSettings& settings)
{
    const QSignalBlocker blocker(this);
    m_targets->setCurrent(QString::fromStdString(settings.target));
    m_timings->setCurrent(settings.keepLabTimings ? QStringLiteral("lab") : m_timings->tabs().front().id);
    m_noSamplesBox->setChecked(!settings.keepsSampleJobs);
    for (const auto& [field, text] : {std::pair{m_nameField, settings.name}, {m_namespaceField, settings.nameSpace},
             {m_notificationUrlField, settings.notificationUrl}, {m_heartbeatUrlField, settings.heartbeatUrl}})
        field->setText(
            exports::isSecretFilePath(text) ? QString() : sanitizeLine(text)); // An empty one stays as it is.
    for (std::size_t i = 0; i < m_machines.size(); ++i) {
        const auto address = settings.givenAddresses.find(m_machines[i].name);
        m_machineFields[qsizetype(i)]->setText(
            address == settings.givenAddresses.end() ? QString() : sanitizeLine(address->second));
    }
    showFieldsOfTarget();
}

const exports::ExportTarget& ExportSettingsForm::target() const
{
    const auto* found = exports::findExportTarget(m_targets->currentId().toStdString());
    return found ? *found : exports::exportTargets().front();
}

QList<QLineEdit*> ExportSettingsForm::activeFields() const
{
    auto out = target().needsMachineAddresses ? m_machineFields : QList<QLineEdit*>();
    if (!isForDebian())
        out << m_prometheusReleaseField << m_alertmanagerReleaseField;
    if (!target().defaultName.empty())
        out << m_nameField;
    if (target().hasNamespace)
        out << m_namespaceField;
    return out << m_notificationUrlField << m_heartbeatUrlField;
}

exports::ExportOptions ExportSettingsForm::answers() const
{
    const auto validatedText = [](QLineEdit* field, const auto& check) {
        const auto text = field->text().trimmed().toStdString();
        const auto status = text.empty() ? Status() : check(text);
        setLook(field, "state", status ? QString() : QStringLiteral("wrong"));
        field->setAccessibleDescription(status ? QString() : sanitizeText(status.error().message));
        return status ? text : std::string();
    };
    exports::ExportOptions out;
    out.keepLabTimings = m_timings->current() == QStringLiteral("lab");
    out.keepsSampleJobs = m_noSamplesBox->isHidden() || !m_noSamplesBox->isChecked();
    if (target().needsMachineAddresses)
        for (auto* field : m_machineFields) {
            const auto text = validatedText(field, exports::validateMachineAddress);
            out.machineAddresses.push_back(text.empty() ? field->placeholderText().toStdString() : text);
        }
    const auto releaseIn = [&](QLineEdit* field, deploy::ServerKind kind) {
        std::optional<deploy::Version> release;
        validatedText(field, [&](const std::string& text) {
            return exports::parseExportVersion(kind, text).and_then([&](const deploy::Version& version) {
                release = version;
                return Status();
            });
        });
        return release;
    };
    if (isForDebian())
        out.releases.needsDebian13 = m_debian13Box->isChecked();
    else
        out.releases = {.prometheus = releaseIn(m_prometheusReleaseField, deploy::ServerKind::Prometheus),
            .alertmanager = releaseIn(m_alertmanagerReleaseField, deploy::ServerKind::Alertmanager)};
    if (!target().defaultName.empty())
        out.name = validatedText(m_nameField, exports::validateExportName);
    if (target().hasNamespace)
        out.nameSpace = validatedText(m_namespaceField, exports::validateNamespace);
    out.notificationUrl = validatedText(m_notificationUrlField, exports::validateReceiverUrl);
    out.heartbeatUrl = validatedText(m_heartbeatUrlField, exports::validateReceiverUrl);
    return out;
}

bool ExportSettingsForm::isValid() const
{
    return std::ranges::all_of(
        activeFields(), [](const QLineEdit* field) { return field->accessibleDescription().isEmpty(); });
}

void ExportSettingsForm::onChoiceChanged()
{
    showFieldsOfTarget();
    Q_EMIT changed(false);
}

void ExportSettingsForm::showErrors(const exports::ExportResult& exported)
{
    using Kind = exports::MissingValue::Kind;
    using Option = exports::UnusedOption::Option;
    const auto isMissing = [&](Kind kind) {
        return std::ranges::contains(exported.missingValues, kind, &exports::MissingValue::kind);
    };
    QString text;
    const QWidget* anchor = m_notificationUrlField;
    if (!exported.unusedOptions.empty()) {
        const auto& [option, reason] = exported.unusedOptions.front();
        text = tr("This has no effect. %1").arg(sanitizeText(reason));
        if (option != Option::NotificationUrl)
            anchor = option == Option::HeartbeatUrl ? static_cast<QWidget*>(m_heartbeatUrlField) : m_timings;
    } else if (isMissing(Kind::NotificationUrl)) {
        text = tr("Notifications still go to the lab's webhook, which does not exist there.");
    } else if (isMissing(Kind::HeartbeatUrl)) {
        text = tr("The heartbeat still goes to the lab's webhook, which does not exist there.");
        anchor = m_heartbeatUrlField;
    }
    for (auto* field : activeFields()) {
        const auto error = field->accessibleDescription();
        if (error.isEmpty())
            continue;
        const bool isInBox = field->parentWidget() != this; // a box has several, so name the field
        text = isInBox ? QStringLiteral("%1: %2").arg(field->accessibleName(), error) : error;
        anchor = isInBox ? field->parentWidget() : field;
        break;
    }
    auto* column = static_cast<QVBoxLayout*>(layout());
    if (column->indexOf(m_errorLabel) != column->indexOf(anchor) + 1) { // move the error below its field
        column->removeWidget(m_errorLabel);
        column->insertWidget(column->indexOf(anchor) + 1, m_errorLabel);
    }
    m_errorLabel->setText(text);
    m_errorLabel->setVisible(!text.isEmpty());
}

} // namespace halab::app
