#include "gui/workspace/panes/flag_form.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/session/lab_access.h"

#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

FlagForm::FlagForm(LabAccess& lab, const lab::CardButton& button)
{
    setWindowFlags(Qt::Widget);
    const auto name = "--" + button.flag;
    auto* label = makePlainLabel(sanitizeLine(name), "", this);
    label->setFont(Theme::mono(1));
    setWindowTitle(label->text());
    auto* value = new QLineEdit(this);
    value->setObjectName(QStringLiteral("flagValue"));
    value->setAccessibleName(label->text());
    value->setPlaceholderText(tr("not set"));
    setFocusProxy(value);
    auto* buttons = new QDialogButtonBox(this);
    auto* apply = buttons->addButton(tr("Set the flag"), QDialogButtonBox::AcceptRole);
    apply->setObjectName(QStringLiteral("setFlag"));
    apply->setProperty("kind", "primary");
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    auto* column = new QVBoxLayout(this);
    column->addWidget(label);
    column->addWidget(value);
    column->addWidget(makePlainLabel(tr("The node reads it at its next start."), "muted", this));
    column->addWidget(buttons);

    lab.settings(QString::fromStdString(button.node), this, [value, name](const lab::NodeSettings& settings) {
        for (const auto& flag : settings.flags)
            if (flag.starts_with(name + '=') && !value->isModified())
                value->setText(sanitizeLine(flag.substr(name.size() + 1)));
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, [this, &lab, button, value] {
        const auto text = value->text().trimmed().toStdString();
        lab.perform({.fault = "args.set",
            .node = button.node,
            .otherNode = {},
            .flags = {{button.flag, text.empty() ? std::vector<std::string>() : std::vector{text}}}});
        accept();
    });
}

} // namespace halab::app
