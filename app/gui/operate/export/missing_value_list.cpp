#include "gui/operate/export/missing_value_list.h"

#include "base/text.h"
#include "export/target.h"
#include "gui/operate/export/command_row.h"
#include "gui/operate/export/runbook_widgets.h"

#include <QPushButton>

#include <algorithm>

namespace halab::app {

MissingValueList::MissingValueList(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("exportValues"));
    makeRunbookColumn(this);
}

void MissingValueList::setValues(const std::vector<exports::MissingValue>& values)
{
    constexpr std::size_t rowsMax = 20;
    m_values.assign(values.begin(), values.begin() + std::ptrdiff_t(std::min(values.size(), rowsMax)));
    std::vector<Row> rows;
    std::ranges::transform(m_values, std::back_inserter(rows), describeValue);
    if (values.size() > rowsMax)
        rows.push_back({.text = tr("README.md lists all of them.")});
    updateRunbookRows(*this, m_rows, rows, [this](const Row& row) { return makeRow(row); });
}

bool MissingValueList::hasCommands() const
{
    return std::ranges::any_of(m_rows, [](const auto& entry) { return !entry.first.command.empty(); });
}

MissingValueList::Row MissingValueList::describeValue(const exports::MissingValue& value)
{
    using Kind = exports::MissingValue::Kind;
    const auto asSetting = [](const QString& text, const QString& button) {
        return Row{.text = text, .button = button, .isSetting = true};
    };
    const QString name = sanitizeLine(value.name);
    if (value.kind == Kind::MachineAddress)
        return asSetting(
            tr("%1 has the example address %2.").arg(sanitizeLine(value.machine), name), tr("Enter its address"));
    if (value.kind == Kind::NotificationUrl)
        return asSetting(tr("Notifications go to %1, which exists only in the lab.").arg(name), tr("Enter a URL"));
    if (value.kind == Kind::HeartbeatUrl)
        return asSetting(tr("The heartbeat goes to %1, which exists only in the lab.").arg(name), tr("Enter a URL"));
    if (value.isSampleTarget)
        return asSetting(
            tr("%1 is a sample target, which exists only in the lab. Leave it out, or replace it after saving.")
                .arg(name),
            tr("Leave it out"));
    Row out{.text = runbookText(value.instruction), .isFromReadme = true};
    if (value.kind == Kind::SecretFile && value.name.starts_with(exports::exportSecretsFolder))
        out.command = exports::secretFileCommand(std::string(folderOf(value.name)), value.name);
    else if (!value.places.empty())
        out.button = tr("Show the line");
    return out;
}

QWidget* MissingValueList::makeRow(const Row& row)
{
    auto* box = new QWidget(this);
    QVBoxLayout* column = makeRunbookColumn(box);
    auto* line = new QHBoxLayout;
    line->setSpacing(8);
    column->addLayout(line);
    auto* label = row.isFromReadme ? makeRunbookLabel({}, box) : new WrapLabel(box);
    label->setText(row.text);
    line->addWidget(label, 1);
    if (!row.command.empty())
        column->addWidget(new CommandRow(row.command, box));
    if (row.button.isEmpty())
        return box;
    auto* button = new QPushButton(sanitizeLabel(row.button), box);
    button->setObjectName(QStringLiteral("supplyValue"));
    button->setAccessibleDescription(row.text);
    line->addWidget(button);
    connect(button, &QPushButton::clicked, this, [this, box, isSetting = row.isSetting] {
        const exports::MissingValue value = m_values.at(std::size_t(layout()->indexOf(box)));
        if (isSetting)
            Q_EMIT settingRequested(value);
        else
            Q_EMIT lineRequested(value.places.front());
    });
    return box;
}

} // namespace halab::app
