#include "gui/operate/export/export_questions.h"

#include "base/words.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/export/pair_list.h"

#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

QLabel* makeHeading(const QString& text, QWidget* parent)
{
    auto* label = new WrapLabel(parent);
    label->setText(text);
    label->setProperty("role", "section");
    return label;
}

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

ExportQuestions::ExportQuestions(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    const auto heading = [&](const QString& text, QWidget* owner, QVBoxLayout* layout) {
        layout->addSpacing(6);
        layout->addWidget(makeHeading(text, owner));
    };

    column->addWidget(makeHeading(tr("Where will it run?"), this));
    m_targets = new PairList(tr("Where will it run?"), this);
    m_targets->setObjectName(QStringLiteral("exportTargets"));
    QList<PairList::Row> rows;
    for (const auto& target : deploy::targets())
        rows.append({.id = QString::fromUtf8(target.name.data(), qsizetype(target.name.size())),
            .text = QString::fromUtf8(target.name.data(), qsizetype(target.name.size())),
            .more = QString::fromStdString(Words::tr(std::string(target.about).c_str()))});
    m_targets->show(rows);
    m_targets->setCurrent(QStringLiteral("compose"));
    column->addWidget(m_targets);

    heading(tr("Timings"), this, column);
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

    m_machinesBox = new QWidget(this);
    auto* machines = new QVBoxLayout(m_machinesBox);
    machines->setContentsMargins(0, 0, 0, 0);
    heading(tr("Addresses of the machines"), m_machinesBox, machines);
    m_machineGrid = new QGridLayout;
    machines->addLayout(m_machineGrid);
    column->addWidget(m_machinesBox);

    heading(tr("Notifications go to"), this, column);
    m_notifications =
        makeField("exportNotifications", tr("Notifications go to"), tr("the receivers in the files"), this);
    column->addWidget(m_notifications);
    heading(tr("The heartbeat goes to"), this, column);
    m_heartbeat = makeField("exportHeartbeat", tr("The heartbeat goes to"), tr("the same receiver, /heartbeat/"), this);
    m_heartbeat->setToolTip(
        tr("Use a service outside your network that warns you when no heartbeat has come for 15 minutes."));
    column->addWidget(m_heartbeat);

    m_mistake = new WrapLabel(this);
    m_mistake->setObjectName(QStringLiteral("exportMistake"));
    m_mistake->setProperty("role", "error");
    m_mistake->hide();
    column->addWidget(m_mistake);

    connect(m_targets, &PairList::chosen, this, &ExportQuestions::look);
    connect(m_timings, &TabStrip::currentChanged, this, &ExportQuestions::look);
    for (auto* field : {m_notifications, m_heartbeat})
        connect(field, &QLineEdit::textChanged, this, &ExportQuestions::look);
    m_machinesBox->setVisible(target().asksForMachines);
}

void ExportQuestions::setMachineCount(int count)
{
    constexpr int firstOfDocumentation = 11, inRow = 2;
    while (m_machines.size() < count) {
        const int number = int(m_machines.size());
        auto* field = makeField("", tr("Address of machine %1").arg(number + 1),
            QStringLiteral("192.0.2.%1").arg(firstOfDocumentation + number), m_machinesBox);
        field->setObjectName(QStringLiteral("exportMachine%1").arg(number + 1));
        m_machineGrid->addWidget(field, number / inRow, number % inRow);
        connect(field, &QLineEdit::textChanged, this, &ExportQuestions::look);
        m_machines << field;
    }
    while (m_machines.size() > count)
        delete m_machines.takeLast();
}

const deploy::Target& ExportQuestions::target() const
{
    const auto* found = deploy::targetNamed(m_targets->current().toStdString());
    return found ? *found : deploy::targets().front();
}

QList<QLineEdit*> ExportQuestions::fields() const
{
    auto out = target().asksForMachines ? m_machines : QList<QLineEdit*>();
    return out << m_notifications << m_heartbeat;
}

deploy::Answers ExportQuestions::answers() const
{
    const auto taken = [](QLineEdit* field, Status (*check)(const std::string&)) {
        const auto text = field->text().trimmed().toStdString();
        const auto status = text.empty() ? Status() : check(text);
        setLook(field, "state", status ? QString() : QStringLiteral("wrong"));
        field->setAccessibleDescription(status ? QString() : shownText(status.error().message));
        return status ? text : std::string();
    };
    deploy::Answers out;
    out.isAsInLab = m_timings->current() == QStringLiteral("lab");
    if (target().asksForMachines)
        for (auto* field : m_machines) {
            const auto text = taken(field, deploy::checkMachine);
            out.machines.push_back(text.empty() ? field->placeholderText().toStdString() : text);
        }
    out.notifications = taken(m_notifications, deploy::checkAddress);
    out.heartbeat = taken(m_heartbeat, deploy::checkAddress);
    return out;
}

bool ExportQuestions::areUsable() const
{
    return std::ranges::all_of(
        fields(), [](const QLineEdit* field) { return field->accessibleDescription().isEmpty(); });
}

void ExportQuestions::look()
{
    m_machinesBox->setVisible(target().asksForMachines);
    Q_EMIT changed();
}

void ExportQuestions::complain(const QString& aboutNotifications)
{
    auto text = aboutNotifications;
    QWidget* about = m_notifications->text().isEmpty() ? m_notifications : m_heartbeat;
    for (auto* field : fields()) {
        const auto why = field->accessibleDescription();
        if (why.isEmpty())
            continue;
        const bool isMachine = m_machines.contains(field); // there are several, so name the field
        text = isMachine ? QStringLiteral("%1: %2").arg(field->accessibleName(), why) : why;
        about = isMachine ? m_machinesBox : field;
        break;
    }
    auto* column = static_cast<QVBoxLayout*>(layout());
    if (column->indexOf(m_mistake) != column->indexOf(about) + 1) { // move the error below its field
        column->removeWidget(m_mistake);
        column->insertWidget(column->indexOf(about) + 1, m_mistake);
    }
    m_mistake->setText(text);
    m_mistake->setVisible(!text.isEmpty());
}

} // namespace halab::app
