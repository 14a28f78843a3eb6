#include "gui/shell/fault_dialog.h"

#include "base/words.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace halab::app {

void askForValue(QWidget* parent, const lab::Fault& fault, const lab::LabCommand& command, const Perform& perform)
{
    constexpr int lettersWide = 48;
    const auto verb = shownText(Words::tr(fault.label.data())), what = shownText(Words::tr(fault.value.label.data()));
    auto* dialog = new QDialog(parent);
    dialog->setObjectName(QStringLiteral("faultDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const auto whom = command.other.empty() ? command.node : command.node + ", " + command.other;
    dialog->setWindowTitle(QStringLiteral("%1 (%2)").arg(verb, shownLine(whom)));
    dialog->setMinimumWidth(lettersWide * dialog->fontMetrics().averageCharWidth());

    auto* about = new WrapLabel(dialog);
    about->setText(shownText(Words::tr(fault.about.data())));
    auto* field = new QLineEdit(shownText(fault.value.usual), dialog);
    field->setObjectName(QStringLiteral("faultValue"));
    field->setAccessibleName(what);
    field->selectAll();
    auto* problem = new WrapLabel(dialog);
    problem->setObjectName(QStringLiteral("faultProblem"));
    problem->hide();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, dialog);
    buttons->addButton(shownName(verb), QDialogButtonBox::AcceptRole)->setDefault(true);

    auto* form = new QFormLayout(dialog);
    form->addRow(about);
    form->addRow(what, field);
    form->addRow(problem);
    form->addRow(buttons);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, [dialog, field, problem, &fault, command, perform] {
        auto whole = command;
        if (const auto read = lab::readValue(fault, field->text().trimmed().toStdString(), whole); !read) {
            problem->setText(shownText(read.error().message + "."));
            problem->show();
            field->setAccessibleDescription(problem->text());
            field->setFocus();
            return;
        }
        dialog->accept();
        perform(whole);
    });
    field->setFocus();
    dialog->open();
}

} // namespace halab::app
