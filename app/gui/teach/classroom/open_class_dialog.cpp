#include "gui/teach/classroom/open_class_dialog.h"

#include "classroom/messages.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/form_dialog.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/teach/classroom/reach_check.h"
#include "gui/teach/classroom/web_build_notice.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

OpenClassDialog::OpenClassDialog(const QString& exercise, const QList<InterfaceAddress>& interfaces, QWidget* parent)
    : QDialog(parent)
    , m_addresses{IpAddress::v4(127, 0, 0, 1)}
    , m_address(new ComboBox(this))
    , m_port(new QSpinBox(this))
    , m_accessNotice(new WrapLabel(this))
    , m_check(new ReachCheck(this))
    , m_errorLabel(makePlainLabel({}, "error", this))
{
    constexpr int widthInChars = 38, portMax = 65535, portMin = 1024;
    setObjectName(QStringLiteral("openClass"));
    setWindowTitle(tr("Open a class"));
    auto* column = makeFormColumn(this, tr("A class with “%1”").arg(exercise), widthInChars);
    auto* description = makePlainLabel(
        tr("Students join from their own machines. You see the progress of each student, and you can help."), "", this);
    m_address->setObjectName(QStringLiteral("classAddress"));
    m_address->addItem(tr("127.0.0.1, this machine only"));
    for (const auto& candidate : interfaces) { // the interface of the default route, if any, comes first
        const bool isMainNetwork = candidate.isDefault || !interfaces.front().isDefault;
        m_addresses << candidate.address;
        const auto address = sanitizeLine(candidate.address.toString());
        m_address->addItem(isMainNetwork ? tr("%1, this network").arg(address)
                                         : tr("%1, another network (VPN, containers)").arg(address));
    }
    m_port->setObjectName(QStringLiteral("classPort"));
    m_port->setRange(portMin, portMax);
    m_port->setValue(classroom::defaultClassPort);
    m_port->setButtonSymbols(QAbstractSpinBox::NoButtons);
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(14);
    form->addRow(tr("&Address"), m_address);
    form->addRow(tr("&Port"), m_port);
    auto* card = new QFrame(this);
    card->setObjectName(QStringLiteral("classReach"));
    auto* inside = new QVBoxLayout(card);
    inside->setContentsMargins(14, 10, 14, 10);
    inside->setSpacing(10);
    inside->addWidget(m_accessNotice);
    inside->addWidget(m_check);
    m_errorLabel->hide();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_open = addDefaultButton(buttons, "openClassNow", QString());
    column->addWidget(description);
    column->addLayout(form);
    column->addWidget(card);
    auto* page = new WebBuildNotice(this);
    column->addWidget(page);
    page->refresh();
    column->addWidget(m_errorLabel);
    column->addWidget(buttons);
    connect(m_address, &QComboBox::currentIndexChanged, this, &OpenClassDialog::updateAccessNotice);
    connect(m_port, &QSpinBox::valueChanged, this, &OpenClassDialog::updateAccessNotice);
    connect(buttons, &QDialogButtonBox::accepted, this, [this] {
        m_check->stop(); // the class needs the port
        Q_EMIT openRequested();
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    updateAccessNotice();
}

SocketAddress OpenClassDialog::address() const
{
    return {m_addresses.value(m_address->currentIndex()), static_cast<std::uint16_t>(m_port->value())};
}

void OpenClassDialog::preselect(const SocketAddress& address)
{
    m_address->setCurrentIndex(std::max(0, int(m_addresses.indexOf(address.ip))));
    m_port->setValue(address.port);
}

void OpenClassDialog::updateAccessNotice()
{
    const bool isLoopbackOnly = address().ip.isLoopback();
    const bool isOffline = m_addresses.size() == 1;
    m_check->setAddress(address());
    m_check->setVisible(!isLoopbackOnly);
    m_accessNotice->setText(isOffline
            ? tr("This machine is not connected to a network. Only its own programs can join.")
            : isLoopbackOnly
            ? tr("Only programs on this machine can join. Use this to try it out, or if your students work on this "
                 "machine.")
            : tr("Every machine in this network can join your class. Names and answers are sent unencrypted. Students "
                 "get the files of the exercise, and reach none of your other files or nodes. Access ends when you "
                 "close the class."));
    auto* card = findChild<QFrame*>(QStringLiteral("classReach"));
    setLook(card, "card", isLoopbackOnly ? QStringLiteral("soft") : QStringLiteral("warning"));
    m_open->setText(isLoopbackOnly ? tr("Open on this machine") : tr("Open for this network"));
}

void OpenClassDialog::showError(const QString& message)
{
    m_errorLabel->setText(message);
    m_errorLabel->show();
    m_port->setFocus();
    m_port->selectAll();
}

} // namespace halab::app
