#include "gui/shell/menus/fault_dialog.h"

#include "base/i18n.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace halab::app {

void promptForFaultValue(QWidget* parent, const lab::FaultDefinition& fault, const lab::LabCommand& command,
    const QString& proposal, const LabCommandHandler& perform)
{
    constexpr int widthInChars = 48;
    const auto verb = sanitizeText(I18n::tr(fault.label.data())),
               valueLabel = sanitizeText(I18n::tr(fault.parameter.label.data()));
    auto* dialog = new QDialog(parent);
    dialog->setObjectName(QStringLiteral("faultDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const auto targets = command.otherNode.empty() ? command.node : command.node + ", " + command.otherNode;
    dialog->setWindowTitle(QStringLiteral("%1 (%2)").arg(verb, sanitizeLine(targets)));
    dialog->setMinimumWidth(widthInChars * dialog->fontMetrics().averageCharWidth());

    auto* description = new WrapLabel(dialog);
    description->setText(sanitizeText(I18n::tr(fault.tooltip.data())));
    auto* field = new QLineEdit(proposal, dialog);
    field->setObjectName(QStringLiteral("faultValue"));
    field->setAccessibleName(valueLabel);
    field->selectAll();
    auto* problem = new WrapLabel(dialog);
    problem->setObjectName(QStringLiteral("faultProblem"));
    problem->hide();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, dialog);
    buttons->addButton(sanitizeLabel(verb), QDialogButtonBox::AcceptRole)->setDefault(true);

    auto* form = new QFormLayout(dialog);
    form->addRow(description);
    form->addRow(valueLabel, field);
    form->addRow(problem);
    form->addRow(buttons);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, [dialog, field, problem, &fault, command, perform] {
        auto completeCommand = command;
        if (const auto parsed = lab::parseFaultParameter(fault, field->text().trimmed().toStdString(), completeCommand);
            !parsed) {
            problem->setText(sanitizeText(parsed.error().message + "."));
            problem->show();
            field->setAccessibleDescription(problem->text());
            field->setFocus();
            return;
        }
        dialog->accept();
        perform(completeCommand);
    });
    field->setFocus();
    dialog->open();
}

} // namespace halab::app
