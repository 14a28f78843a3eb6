#include "gui/operate/sharing/link_dialog.h"

#include "base/text.h"
#include "base/url.h"
#include "cluster/design/lab_text.h"
#include "common/link_file.h"
#include "common/output/output_file.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/own_address.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "share/link_description.h"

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

namespace {

constexpr QLatin1String pageAddressKey("links/page");
constexpr int pageAddressCharsMax = 500, chatSafeLinkCharsMax = 2000, comboBoxCharsMin = 12;

template <class Widget> Widget* withNames(Widget* widget, const char* name, const QString& accessibleName = {})
{
    widget->setObjectName(QString::fromLatin1(name));
    widget->setAccessibleName(accessibleName);
    return widget;
}

} // namespace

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
    m_statusLabel = withNames(new WrapLabel(this), "linkSays");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 14, 16, 14);
    column->addWidget(scroll, 1);
    column->addWidget(m_statusLabel);
    column->addWidget(makeButtons());
    connect(m_targetSelector, &QComboBox::currentIndexChanged, this, &LinkDialog::generateLink);
    connect(m_contentSelector, &QComboBox::currentIndexChanged, this,
        [this](int part) { m_contentView->setPlainText(m_contentTexts.value(part)); });
    connect(m_pageAddressField, &QLineEdit::textChanged, this, [this] {
        QSettings().setValue(pageAddressKey, pageAddress());
        showLink();
    });
    resize((QSize(48, 44) * Theme::letter()).boundedTo(window->size() * 0.92));
    generateLink();
}

QWidget* LinkDialog::makeBody()
{
    auto* body = new QWidget(this);
    auto* column = new QVBoxLayout(body);
    column->setContentsMargins(0, 0, 0, 0);
    const auto add = [&](auto* widget, const char* name, const QString& heading) {
        column->addWidget(makePlainLabel(heading, "section", body));
        column->addWidget(withNames(widget, name, heading));
        return widget;
    };
    m_targetSelector = add(new ComboBox(body), "linkKinds", tr("The link leads to"));
    for (const auto& draft : m_offers.drafts)
        m_targetSelector->addItem(draft.first);
    m_targetSelector->setCurrentIndex(m_offers.defaultIndex);
    if (!m_offers.unavailableReason.isEmpty())
        column->addWidget(withNames(makePlainLabel(m_offers.unavailableReason, "muted", body), "linkLack"));
    m_contentSelector = add(new ComboBox(body), "linkParts", tr("What it contains"));
    for (auto* box : {m_targetSelector, m_contentSelector}) {
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->setMinimumContentsLength(comboBoxCharsMin);
    }
    m_contentView = withNames(new QPlainTextEdit(body), "linkText", tr("Contents"));
    m_contentView->setProperty("kind", "field");
    m_contentView->setFont(Theme::mono(0.9));
    m_contentView->setReadOnly(true);
    m_contentView->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_contentView->setTabChangesFocus(true);
    column->addWidget(m_contentView, 1);
    m_privacyNote = withNames(makePlainLabel({}, "muted", body), "linkRemains");
    column->addWidget(m_privacyNote);
    const auto hostingAddress = currentPageUrl();
    m_pageAddressField =
        new QLineEdit(hostingAddress.isEmpty() ? QSettings().value(pageAddressKey).toString() : hostingAddress, body);
    m_pageAddressField->setMaxLength(pageAddressCharsMax);
    m_pageAddressField->setPlaceholderText(tr("where you host the web app"));
    if (hostingAddress.isEmpty())
        add(m_pageAddressField, "linkAddress", tr("Address of the web app"));
    else
        m_pageAddressField->hide();
    m_linkField = add(new QLineEdit(body), "linkLine", tr("Link"));
    m_linkField->setReadOnly(true);
    return body;
}

QWidget* LinkDialog::makeButtons()
{
    auto* row = new QWidget(this);
    m_copyButton = withNames(new QPushButton(tr("&Copy the link"), row), "linkCopy");
    m_copyHtmlButton = withNames(new QPushButton(tr("Copy &HTML"), row), "linkFrame");
    m_copyHtmlButton->setToolTip(tr("An iframe for a blog or a runbook"));
    m_saveButton = withNames(new QPushButton(tr("&Save as a file…"), row), "linkSave");
    auto* close = withNames(new QPushButton(tr("Close"), row), "linkClose");
    auto* flow = new FlowLayout(row, 6, 6);
    for (auto* button : {m_copyButton, m_copyHtmlButton, m_saveButton, close})
        flow->addWidget(button);
    connect(m_copyButton, &QPushButton::clicked, this, [this] { copy(text()); });
    connect(m_copyHtmlButton, &QPushButton::clicked, this, [this] {
        const QString source = pageAddress() + (pageAddress().contains(u'?') ? u'&' : u'?') + QStringLiteral("embed#") +
            QString::fromStdString(m_generatedLink->fragment);
        copy(QStringLiteral("<iframe src=\"%1\" title=\"HA Lab: %2\" width=\"100%\" height=\"520\" loading=\"lazy\" "
                            "style=\"border:0\"></iframe>")
                 .arg(source.toHtmlEscaped(), sanitizeLine(m_generatedLink->title).toHtmlEscaped()));
    });
    connect(m_saveButton, &QPushButton::clicked, this, &LinkDialog::save);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    return row;
}

void LinkDialog::generateLink()
{
    m_generatedLink.reset();
    m_contentTexts.clear();
    m_contentSelector->clear();
    m_privacyNote->setText({});
    showLink();
    const auto progress = [this](
                              int percent) { m_statusLabel->setText(tr("Playing the link's run: %1 %").arg(percent)); };
    progress(0);
    m_runner.start(
        share::LinkMaker(m_offers.drafts.at(std::size_t(m_targetSelector->currentIndex())).second, m_labsFolder),
        progress, [this](const Result<share::CreatedLink>& result) { onLinkGenerated(result); });
}

void LinkDialog::onLinkGenerated(const Result<share::CreatedLink>& result)
{
    if (!result) {
        setLook(m_statusLabel, "role", QStringLiteral("error"));
        return m_statusLabel->setText(tr("This cannot become a link. %1").arg(sanitizeText(result.error().toString())));
    }
    m_generatedLink = *result;
    const auto add = [this](const QString& name, const std::string& text) {
        m_contentTexts << sanitizeText(text);
        m_contentSelector->addItem(name);
    };
    if (!result->removals.empty())
        add(tr("What was removed (%1)").arg(result->removals.size()), joined(result->removals, "\n"));
    add(tr("Seed and actions (%1)").arg(result->link.journal.entries.size()), share::describeLink(result->link));
    for (const auto& [path, text] : result->link.files)
        add(tr("File %1").arg(sanitizeLine(path)), text);
    QStringList sentences{result->removals.empty()
            ? tr("HA Lab found no secrets.")
            : tr("The link runs with the cleaned files, so its run can differ from yours.")};
    if (result->divergesFromDraft)
        sentences =
            QStringList{tr("The link's run differs from yours. Open it, and check that it shows what you mean.")};
    sentences << tr(
        "Host names, user names, labels and the texts of alerts and silences remain. Secrets are recognised by "
        "their names and their form, so read the link before you pass it on.");
    m_privacyNote->setText(sentences.join(u' '));
    showLink();
    QAccessibleEvent alertEvent(m_statusLabel, QAccessible::Alert);
    QAccessible::updateAccessibility(&alertEvent);
}

/// Returns the entered page address without its fragment. Returns an empty string if the address is not an HTTP(S) URL,
/// or if it contains credentials or spaces.
QString LinkDialog::pageAddress() const
{
    const auto typed = m_pageAddressField->text().section(u'#', 0, 0).trimmed();
    const auto url = parseUrl(typed.toStdString());
    const bool isPage = url && (url->scheme == "http" || url->scheme == "https") && url->userInfo.empty();
    return isPage && !url->host.empty() && !typed.contains(u' ') ? typed : QString();
}

QString LinkDialog::text() const
{
    const auto page = pageAddress();
    return m_generatedLink ? (page.isEmpty() ? page : page + u'#') + QString::fromStdString(m_generatedLink->fragment)
                           : QString();
}

void LinkDialog::showLink()
{
    const bool fits = m_generatedLink && m_generatedLink->fragment.size() <= share::linkLengthMax;
    m_linkField->setText(fits ? text() : QString());
    m_linkField->setCursorPosition(0);
    m_copyButton->setEnabled(fits);
    m_copyHtmlButton->setEnabled(fits && !pageAddress().isEmpty());
    m_saveButton->setEnabled(m_generatedLink.has_value());
    auto* defaultButton = m_generatedLink && !fits ? m_saveButton : m_copyButton;
    defaultButton->setDefault(true);
    for (auto* button : {m_copyButton, m_saveButton})
        setLook(button, "kind", button == defaultButton ? QStringLiteral("primary") : QString());
    if (!m_generatedLink)
        return setLook(m_statusLabel, "role", QString());
    m_statusLabel->setText(linkStatusText());
}

QString LinkDialog::linkStatusText() const
{
    const auto length = text().size();
    if (m_generatedLink->fragment.size() > share::linkLengthMax)
        return tr("%1 characters are too many for a link. Save it as a file: it opens in the web app and on a desktop.")
            .arg(length);
    QStringList sentences{tr("%1 characters.").arg(length)};
    if (length > chatSafeLinkCharsMax)
        sentences << tr("Some chat programs cut such a long link. A file is safer there.");
    if (!pageAddress().isEmpty())
        sentences << tr("The web server does not receive the text after the #.");
    else if (m_pageAddressField->text().trimmed().isEmpty())
        sentences << tr("Without the address of a page, it opens on desktops and by File, Open a link.");
    else
        sentences << tr("The address is not used. It must begin with https:// or http://, and hold no password.");
    return sentences.join(u' ');
}

void LinkDialog::copy(const QString& text)
{
    QGuiApplication::clipboard()->setText(text);
    m_statusLabel->setText(tr("Copied.") + u' ' + linkStatusText());
}

void LinkDialog::save()
{
    const auto write = [this, link = text().toStdString() + "\n"](const QString& path) {
        if (const auto written = writeOutputFile(path.toStdString(), OutputKind::Link, link); !written)
            return m_statusLabel->setText(
                tr("Could not save the file: %1").arg(sanitizeText(written.error().toString())));
        deliverSavedFile(path);
        m_statusLabel->setText(tr("Saved. To open the file, drop it on HA Lab, in a browser or on a desktop."));
    };
    chooseNewFile(this,
        {.title = tr("Save the link as a file"),
            .filters = tr("Links (*.halablink)"),
            .initialPath = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation) + u'/' +
                QString::fromStdString(lab::labIdFromTitle(m_generatedLink->title) + linkFileSuffix)},
        write);
}

} // namespace halab::app
