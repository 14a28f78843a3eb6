#include "gui/teach/present/audience_button.h"

#include "gui/kit/platform/capabilities.h"
#include "gui/teach/present/presenter.h"

#include <QPushButton>

namespace halab::app {

QPushButton* makeAudienceButton(Presenter& presenter, QWidget* parent)
{
    auto* button = new QPushButton(parent);
    button->setText(Presenter::tr("Let the audience in"));
    button->setObjectName(QStringLiteral("letAudienceIn"));
    button->setToolTip(Presenter::tr("Show the address at which phones can vote (A)"));
    button->setFocusPolicy(Qt::NoFocus); // Space advances the demo
    QObject::connect(button, &QPushButton::clicked, &presenter, &Presenter::audienceRequested);
    if (!hasCapability(Capability::Sockets))
        button->hide();
    return button;
}

} // namespace halab::app
