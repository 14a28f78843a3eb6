#include "gui/shell/opening_dialog.h"

#include "gui/kit/platform/abilities.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/check_box.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

constexpr std::size_t namesMax = 8; ///< Names shown per list. The rest are only counted.
constexpr int nameLengthMax = 64;
constexpr int textWidth = 440, openingMargin = 20;

/// Creates a plain-text label, so that text from the lab is never interpreted as markup.
WrapLabel* makeText(const QString& text, const char* role, QWidget* parent)
{
    auto* label = new WrapLabel(parent);
    label->setTextFormat(Qt::PlainText);
    label->setText(text);
    label->setProperty("role", role);
    return label;
}

QString listed(const std::vector<std::string>& names)
{
    QStringList shown;
    for (std::size_t i = 0; i < names.size() && i < namesMax; ++i) {
        const auto name = shownLine(names[i]);
        shown << (name.size() > nameLengthMax ? name.left(nameLengthMax) + u'…' : name);
    }
    if (names.size() > namesMax)
        shown << OpeningDialog::tr("and %n more", nullptr, int(names.size() - namesMax));
    return shown.join(u'\n');
}

} // namespace

OpeningDialog::OpeningDialog(const LabInfo& lab, const lab::Opening& opening, QWidget* parent)
    : QDialog(parent)
    , m_wanted(opening.wanted)
{
    setObjectName(QStringLiteral("openingDialog"));
    setWindowTitle(tr("Open an external lab?"));
    setMinimumWidth(textWidth + 2 * openingMargin);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(openingMargin, 18, openingMargin, 16);
    column->setSpacing(4);
    auto* title = makeText(lab.title, "title", this);
    title->setFont(Theme::font(1.15, QFont::DemiBold));
    column->addWidget(title);
    column->addWidget(makeText(can(Ability::Folders)
            ? tr("This lab is not part of HA Lab. Its folder: %1").arg(shownLine(lab.folder))
            : tr("This lab is not part of HA Lab. It runs inside this page, and connects to nothing outside."),
        "muted", this));
    const auto section = [&](const QString& heading, const std::vector<std::string>& names) {
        if (names.empty())
            return;
        column->addSpacing(10);
        column->addWidget(makeText(heading, "section", this));
        column->addWidget(makeText(listed(names), "", this));
    };
    section(tr("Nodes that it starts"), opening.nodes);
    const bool hasSockets = can(Ability::Sockets);
    if (hasSockets)
        section(tr("Ports that it opens on this machine"), opening.ports);
    section(tr("Files that its nodes read"), opening.files);
    if (hasSockets && !opening.outside.empty()) {
        section(tr("Addresses outside the lab"), opening.outside);
        column->addWidget(makeText(
            tr("The nodes want to connect to these addresses. Unless you allow it, they reach only each other."),
            "muted", this));
        m_leaves =
            new CheckBox(m_wanted == Reach::All ? tr("Allow connections to &every address, including the Internet")
                                                : tr("Allow connections to &all programs on this machine"),
                this);
        m_leaves->setObjectName(QStringLiteral("leaves"));
        column->addWidget(m_leaves);
    }
    if (lab.origin == LabInfo::Origin::Elsewhere && !lab.isCluster) {
        m_keeps = new CheckBox(tr("Add a copy to &my own labs"), this);
        m_keeps->setObjectName(QStringLiteral("keeps"));
        column->addSpacing(10);
        column->addWidget(m_keeps, 0, Qt::AlignLeft);
    }
    column->addSpacing(14);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    auto* open = buttons->addButton(tr("&Open the lab"), QDialogButtonBox::AcceptRole);
    open->setObjectName(QStringLiteral("open"));
    setLook(open, "kind", QStringLiteral("primary"));
    open->setDefault(true);
    column->addWidget(buttons);
    if (!m_leaves)
        open->setFocus();
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

bool OpeningDialog::isKept() const { return m_keeps && m_keeps->isChecked(); }

Reach OpeningDialog::reach() const { return m_leaves && m_leaves->isChecked() ? m_wanted : Reach::Lab; }

} // namespace halab::app
