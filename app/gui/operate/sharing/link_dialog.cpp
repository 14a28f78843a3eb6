#include "gui/operate/sharing/link_dialog.h"

#include "base/text.h"
#include "base/url.h"
#include "cluster/design/lab_text.h"
#include "common/link_file.h"
#include "common/report_file.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/own_address.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "share/link_words.h"

#include <QAccessible>
#include <QClipboard>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QSettings>
#include <QStandardPaths>
#include <QVBoxLayout>

namespace halab::app {

namespace link_dialog_detail {

constexpr QLatin1String addressKey("links/page");
constexpr int addressLettersMax = 500, chatLettersMax = 2000, choiceLettersMin = 12;

template <class Widget> Widget* withName(Widget* widget, const char* name, const QString& spoken = {})
{
    widget->setObjectName(QString::fromLatin1(name));
    widget->setAccessibleName(spoken);
    return widget;
}

WrapLabel* linkLabel(const QString& text, const char* role, QWidget* parent)
{
    auto* label = new WrapLabel(parent);
    label->setText(text);
    label->setProperty("role", role);
    return label;
}

} // namespace link_dialog_detail

LinkDialog::LinkDialog(LinkOffers offers, const QString& labsFolder, QWidget* window)
    : QDialog(window)
    , m_offers(std::move(offers))
    , m_labsFolder(labsFolder.toStdString())
{
    setObjectName(QStringLiteral("linkDialog"));
    setWindowTitle(tr("Copy a link"));
    auto* scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setWidget(makeBody());
    m_state = link_dialog_detail::withName(new WrapLabel(this), "linkSays");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 14, 16, 14);
    column->addWidget(scroll, 1);
    column->addWidget(m_state);
    column->addWidget(makeButtons());
    connect(m_kinds, &QComboBox::currentIndexChanged, this, &LinkDialog::make);
    connect(m_parts, &QComboBox::currentIndexChanged, this,
        [this](int part) { m_text->setPlainText(m_texts.value(part)); });
    connect(m_address, &QLineEdit::textChanged, this, [this] {
        QSettings().setValue(link_dialog_detail::addressKey, address());
        showLink();
    });
    resize((QSize(48, 44) * Theme::letter()).boundedTo(window->size() * 0.92));
    make();
}

QWidget* LinkDialog::makeBody()
{
    using namespace link_dialog_detail;
    auto* body = new QWidget(this);
    auto* column = new QVBoxLayout(body);
    column->setContentsMargins(0, 0, 0, 0);
    const auto add = [&](auto* widget, const char* name, const QString& heading) {
        column->addWidget(linkLabel(heading, "section", body));
        column->addWidget(withName(widget, name, heading));
        return widget;
    };
    m_kinds = add(new ComboBox(body), "linkKinds", tr("The link leads to"));
    for (const auto& draft : m_offers.drafts)
        m_kinds->addItem(draft.first);
    m_kinds->setCurrentIndex(m_offers.chosen);
    if (!m_offers.lack.isEmpty())
        column->addWidget(withName(linkLabel(m_offers.lack, "muted", body), "linkLack"));
    m_parts = add(new ComboBox(body), "linkParts", tr("What it contains"));
    for (auto* box : {m_kinds, m_parts}) {
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->setMinimumContentsLength(choiceLettersMin);
    }
    m_text = withName(new QPlainTextEdit(body), "linkText", tr("Contents"));
    m_text->setProperty("kind", "field");
    m_text->setFont(Theme::mono(0.9));
    m_text->setReadOnly(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setTabChangesFocus(true);
    column->addWidget(m_text, 1);
    m_remains = withName(linkLabel({}, "muted", body), "linkRemains");
    column->addWidget(m_remains);
    const auto own = ownAddress();
    m_address = new QLineEdit(own.isEmpty() ? QSettings().value(addressKey).toString() : own, body);
    m_address->setMaxLength(addressLettersMax);
    m_address->setPlaceholderText(tr("where you have put the page for browsers"));
    if (own.isEmpty())
        add(m_address, "linkAddress", tr("Address of the page"));
    else
        m_address->hide();
    m_link = add(new QLineEdit(body), "linkLine", tr("Link"));
    m_link->setReadOnly(true);
    return body;
}

QWidget* LinkDialog::makeButtons()
{
    using link_dialog_detail::withName;
    auto* row = new QWidget(this);
    m_copy = withName(new QPushButton(tr("&Copy the link"), row), "linkCopy");
    m_frame = withName(new QPushButton(tr("Copy &HTML"), row), "linkFrame");
    m_frame->setToolTip(tr("An iframe for a blog or a runbook"));
    m_save = withName(new QPushButton(tr("&Save as a file…"), row), "linkSave");
    auto* close = withName(new QPushButton(tr("Close"), row), "linkClose");
    auto* flow = new FlowLayout(row, 6, 6);
    for (auto* button : {m_copy, m_frame, m_save, close})
        flow->addWidget(button);
    connect(m_copy, &QPushButton::clicked, this, [this] { copy(text()); });
    connect(m_frame, &QPushButton::clicked, this, [this] {
        const QString source = address() + (address().contains(u'?') ? u'&' : u'?') + QStringLiteral("embed#") +
            QString::fromStdString(m_made->fragment);
        copy(QStringLiteral("<iframe src=\"%1\" title=\"HA Lab: %2\" width=\"100%\" height=\"520\" loading=\"lazy\" "
                            "style=\"border:0\"></iframe>")
                 .arg(source.toHtmlEscaped(), shownLine(m_made->title).toHtmlEscaped()));
    });
    connect(m_save, &QPushButton::clicked, this, &LinkDialog::save);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    return row;
}

void LinkDialog::make()
{
    m_made.reset();
    m_texts.clear();
    m_parts->clear();
    m_remains->setText({});
    showLink();
    const auto progress = [this](int percent) { m_state->setText(tr("Playing the link's run: %1 %").arg(percent)); };
    progress(0);
    m_work.begin(links::LinkMaker(m_offers.drafts.at(std::size_t(m_kinds->currentIndex())).second, m_labsFolder),
        progress, [this](const Result<links::MadeLink>& made) { take(made); });
}

void LinkDialog::take(const Result<links::MadeLink>& made)
{
    if (!made) {
        setLook(m_state, "role", QStringLiteral("error"));
        return m_state->setText(tr("This cannot become a link. %1").arg(shownText(made.error().toString())));
    }
    m_made = *made;
    const auto add = [this](const QString& name, const std::string& text) {
        m_texts << shownText(text);
        m_parts->addItem(name);
    };
    if (!made->removed.empty())
        add(tr("What was removed (%1)").arg(made->removed.size()), joined(made->removed, "\n"));
    add(tr("Seed and actions (%1)").arg(made->link.journal.entries.size()), links::actionsOf(made->link));
    for (const auto& [path, text] : made->link.files)
        add(tr("File %1").arg(shownLine(path)), text);
    QStringList said{made->removed.empty()
            ? tr("HA Lab found no secrets.")
            : tr("The link runs with the cleaned files, so its run can differ from yours.")};
    if (made->departs)
        said = QStringList{tr("The link's run differs from yours. Open it, and check that it shows what you mean.")};
    said << tr("Host names, user names, labels and the texts of alerts and silences remain. Secrets are recognised by "
               "their names and their form, so read the link before you pass it on.");
    m_remains->setText(said.join(u' '));
    showLink();
    QAccessibleEvent told(m_state, QAccessible::Alert);
    QAccessible::updateAccessibility(&told);
}

/// Returns the entered address without its fragment, or an empty string unless it is an HTTP(S) URL without
/// credentials.
QString LinkDialog::address() const
{
    const auto typed = m_address->text().section(u'#', 0, 0).trimmed();
    const auto url = parseUrl(typed.toStdString());
    const bool isPage = url && (url->scheme == "http" || url->scheme == "https") && url->userInfo.empty();
    return isPage && !url->host.empty() && !typed.contains(u' ') ? typed : QString();
}

QString LinkDialog::text() const
{
    const auto page = address();
    return m_made ? (page.isEmpty() ? page : page + u'#') + QString::fromStdString(m_made->fragment) : QString();
}

void LinkDialog::showLink()
{
    const bool fits = m_made && m_made->fragment.size() <= links::lettersMax;
    m_link->setText(fits ? text() : QString());
    m_link->setCursorPosition(0);
    m_copy->setEnabled(fits);
    m_frame->setEnabled(fits && !address().isEmpty());
    m_save->setEnabled(m_made.has_value());
    auto* usual = m_made && !fits ? m_save : m_copy;
    usual->setDefault(true);
    for (auto* button : {m_copy, m_save})
        setLook(button, "kind", button == usual ? QStringLiteral("primary") : QString());
    if (!m_made)
        return setLook(m_state, "role", QString());
    m_state->setText(sizeText());
}

QString LinkDialog::sizeText() const
{
    const auto length = text().size();
    if (m_made->fragment.size() > links::lettersMax)
        return tr("%1 characters are too many for a link. Save it as a file: it opens in the page and on a desktop.")
            .arg(length);
    QStringList said{tr("%1 characters.").arg(length)};
    if (length > link_dialog_detail::chatLettersMax)
        said << tr("Some chat programs cut such a long link. A file is safer there.");
    if (!address().isEmpty())
        said << tr("The page's server does not get what stands after the #.");
    else if (m_address->text().trimmed().isEmpty())
        said << tr("Without the address of a page, it opens on desktops and by File, Open a link.");
    else
        said << tr("The address is not used. It must begin with https:// or http://, and hold no password.");
    return said.join(u' ');
}

void LinkDialog::copy(const QString& text)
{
    QGuiApplication::clipboard()->setText(text);
    m_state->setText(tr("Copied.") + u' ' + sizeText());
}

void LinkDialog::save()
{
    const auto write = [this, link = text().toStdString() + "\n"](const QString& path) {
        if (const auto written = writeReportFile(path.toStdString(), link); !written)
            return m_state->setText(tr("Could not save the file: %1").arg(shownText(written.error().toString())));
        handOver(path);
        m_state->setText(tr("Saved. To open the file, drop it on HA Lab, in a browser or on a desktop."));
    };
    chooseNewFile(this,
        {.title = tr("Save the link as a file"),
            .kinds = tr("Links (*.halablink)"),
            .place = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation) + u'/' +
                QString::fromStdString(lab::idFor(m_made->title) + linkEnding)},
        write);
}

} // namespace halab::app
