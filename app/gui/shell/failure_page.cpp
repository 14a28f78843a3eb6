#include "gui/shell/failure_page.h"

#include "gui/kit/platform/browser_texts.h"
#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

FailurePage::FailurePage(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("canvasPage"));
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins(32, 24, 32, 24);
    outer->addStretch(1);
    auto* card = new QFrame(this);
    card->setProperty("card", "true");
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(20, 18, 20, 18);
    column->setSpacing(8);
    auto* title = new QLabel(tr("The lab cannot run"), card);
    title->setFont(Theme::font(1.25, QFont::DemiBold));
    m_errorLabel = new WrapLabel(card);
    m_errorLabel->setObjectName(QStringLiteral("failure"));
    m_errorLabel->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    auto* buttons = new QHBoxLayout;
    m_retryButton = new QPushButton(tr("Try again"), card);
    m_retryButton->setObjectName(QStringLiteral("failureAgain"));
    m_retryButton->setProperty("kind", "primary");
    auto* home = new QPushButton(tr("All exercises"), card);
    home->setObjectName(QStringLiteral("failureHome"));
    connect(m_retryButton, &QPushButton::clicked, this, &FailurePage::retryRequested);
    connect(home, &QPushButton::clicked, this, &FailurePage::homeRequested);
    buttons->addWidget(m_retryButton);
    buttons->addWidget(home);
    home->setVisible(!isEmbedded());
    buttons->addStretch(1);
    column->addWidget(title);
    column->addWidget(m_errorLabel);
    column->addSpacing(4);
    column->addLayout(buttons);
    outer->addWidget(card);
    outer->addStretch(2);
}

void FailurePage::setError(const QString& message)
{
    m_errorLabel->setText(adaptTextForPlatform(sanitizeText(message)));
}

void FailurePage::focusFirst() { m_retryButton->setFocus(Qt::OtherFocusReason); }

} // namespace halab::app
