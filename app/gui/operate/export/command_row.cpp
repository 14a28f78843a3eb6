#include "gui/operate/export/command_row.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

CommandRow::CommandRow(const std::string& command, QWidget* parent)
    : QWidget(parent)
{
    const QString text = sanitizeText(command);
    auto* code = makePlainLabel({}, "code", this);
    code->setObjectName(QStringLiteral("exportCommand"));
    code->setFont(Theme::mono());
    connect(&Theme::instance(), &Theme::changed, code, [code] { code->setFont(Theme::mono()); });
    code->setText(addBreakHints(text));
    code->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* copy = makePushButton(this, "copyCommand", tr("Copy"));
    copy->setAccessibleDescription(text);
    connect(copy, &QPushButton::clicked, this, [text] { QGuiApplication::clipboard()->setText(text); });
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 4);
    row->setSpacing(8);
    row->addWidget(code, 1);
    row->addWidget(copy, 0, Qt::AlignTop);
}

} // namespace halab::app
