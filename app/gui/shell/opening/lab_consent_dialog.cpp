#include "gui/shell/opening/lab_consent_dialog.h"

#include "gui/kit/platform/capabilities.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/check_box.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Maximum number of names in each list of the dialog. For further names, only their count is shown.
constexpr auto namesMax = 8UL;
constexpr int nameLengthMax = 64;
constexpr int textWidth = 440, consentDialogMargin = 20;

QString formatNameList(const std::vector<std::string>& names)
{
    QStringList shown;
    for (std::size_t i = 0; i < names.size() && i < namesMax; ++i) {
        const auto name = sanitizeLine(names[i]);
        shown << (name.size() > nameLengthMax ? name.left(nameLengthMax) + u'…' : name);
    }
    if (names.size() > namesMax)
        shown << LabConsentDialog::tr("and %n more", nullptr, int(names.size() - namesMax));
    return shown.join(u'\n');
}

} // namespace

LabConsentDialog::LabConsentDialog(const LabInfo& lab, const lab::LabFootprint& opening, QWidget* parent)
    : QDialog(parent)
    , m_requestedReach(opening.requiredReach)
{
    setObjectName(QStringLiteral("openingDialog"));
    setWindowTitle(tr("Open an external lab?"));
    setMinimumWidth(textWidth + 2 * consentDialogMargin);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(consentDialogMargin, 18, consentDialogMargin, 16);
    column->setSpacing(4);
    auto* title = makePlainLabel(lab.title, "title", this);
    title->setFont(Theme::font(1.15, QFont::DemiBold));
    column->addWidget(title);
    column->addWidget(makePlainLabel(hasCapability(Capability::Folders)
            ? tr("This lab is not part of HA Lab. Its folder: %1").arg(sanitizeLine(lab.folder))
            : tr("This lab is not part of HA Lab. It runs inside this page, and connects to nothing outside."),
        "muted", this));
    const auto addSection = [&](const QString& heading, const std::vector<std::string>& names) {
        if (names.empty())
            return;
        column->addSpacing(10);
        column->addWidget(makePlainLabel(heading, "section", this));
        column->addWidget(makePlainLabel(formatNameList(names), "", this));
    };
    addSection(tr("Nodes that it starts"), opening.nodes);
    const bool hasSockets = hasCapability(Capability::Sockets);
    if (hasSockets)
        addSection(tr("Ports that it opens on this machine"), opening.ports);
    addSection(tr("Files that its nodes read"), opening.files);
    if (hasSockets && !opening.externalAddresses.empty()) {
        addSection(tr("Addresses outside the lab"), opening.externalAddresses);
        column->addWidget(makePlainLabel(
            tr("The nodes want to connect to these addresses. Unless you allow it, they reach only each other."),
            "muted", this));
        m_allowOutsideCheckBox = new CheckBox(m_requestedReach == Reach::All
                ? tr("Allow connections to &every address, including the Internet")
                : tr("Allow connections to &all programs on this machine"),
            this);
        m_allowOutsideCheckBox->setObjectName(QStringLiteral("leaves"));
        column->addWidget(m_allowOutsideCheckBox);
    }
    if (lab.origin == LabInfo::Origin::Unlisted && !lab.isClusterOnly) {
        m_importCheckBox = new CheckBox(tr("Add a copy to &my own labs"), this);
        m_importCheckBox->setObjectName(QStringLiteral("keeps"));
        column->addSpacing(10);
        column->addWidget(m_importCheckBox, 0, Qt::AlignLeft);
    }
    column->addSpacing(14);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    auto* open = buttons->addButton(tr("&Open the lab"), QDialogButtonBox::AcceptRole);
    open->setObjectName(QStringLiteral("open"));
    setLook(open, "kind", QStringLiteral("primary"));
    open->setDefault(true);
    column->addWidget(buttons);
    if (!m_allowOutsideCheckBox)
        open->setFocus();
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

bool LabConsentDialog::shouldImport() const { return m_importCheckBox && m_importCheckBox->isChecked(); }

Reach LabConsentDialog::reach() const
{
    return m_allowOutsideCheckBox && m_allowOutsideCheckBox->isChecked() ? m_requestedReach : Reach::Lab;
}

} // namespace halab::app
