#include "gui/shell/message_bar.h"

#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QTimer>

namespace halab::app {

MessageBar::MessageBar(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("canvasBar"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(16, 0, 16, 6);
    auto* card = new QFrame(this);
    card->setProperty("card", "warning");
    auto* inside = new QHBoxLayout(card);
    inside->setContentsMargins(14, 8, 14, 8);
    m_text = new WrapLabel(card);
    m_text->setObjectName(QStringLiteral("message"));
    inside->addWidget(m_text, 1);
    row->addWidget(card);
    hide();
}

void MessageBar::showMessage(const QString& text)
{
    constexpr int messageShownMs = 6000;
    m_text->setText(sanitizeText(text));
    show();
    QTimer::singleShot(messageShownMs, this, [this, number = ++m_messageCount] {
        if (number == m_messageCount)
            hide();
    });
    Q_EMIT messageShown(m_text->text());
}

} // namespace halab::app
