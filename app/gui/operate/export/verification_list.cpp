#include "gui/operate/export/verification_list.h"

#include "base/text.h"
#include "export/documents/summary.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/export/command_row.h"
#include "gui/operate/export/runbook_widgets.h"

#include <QVBoxLayout>

namespace halab::app {

VerificationList::VerificationList(QWidget* parent)
    : QWidget(parent)
{
    makeRunbookColumn(this);
}

void VerificationList::setSteps(const exports::ExportResult& exported, const std::vector<exports::RunbookStep>& steps)
{
    std::vector<Row> rows;
    rows.reserve(steps.size());
    for (std::size_t i = 0; i < steps.size(); ++i)
        rows.push_back(
            {.machines = i == 0 || steps[i].machines != steps[i - 1].machines ? joined(steps[i].machines) : "",
                .description = exports::describeStep(exported, steps[i]),
                .command = steps[i].command});
    updateRunbookRows(*this, m_rows, rows, [this](const Row& row) { return makeRow(row); });
}

QWidget* VerificationList::makeRow(const Row& row)
{
    auto* box = new QWidget(this);
    QVBoxLayout* column = makeRunbookColumn(box);
    if (!row.machines.empty()) {
        auto* heading = makePlainLabel(tr("On %1").arg(sanitizeLine(row.machines)), "section", box);
        column->addWidget(heading);
    }
    column->addWidget(makeRunbookLabel(row.description, box));
    column->addWidget(new CommandRow(row.command, box));
    return box;
}

} // namespace halab::app
