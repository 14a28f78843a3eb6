#include "gui/operate/watching/open_running_dialog.h"

#include "common/look_at_cluster.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/check_box.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSettings>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Returns the settings key for the most recently watched addresses, which are stored without passwords.
QString settingsKey() { return QStringLiteral("running/addresses"); }

} // namespace

OpenRunningDialog::OpenRunningDialog(QWidget* parent)
    : QDialog(parent)
    , m_addresses(new QPlainTextEdit(this))
    , m_client(new QLineEdit(this))
    , m_follow(new CheckBox(tr("Also ask the &servers that these name"), this))
    , m_fault(new WrapLabel(this))
{
    constexpr int margin = 22, letters = 42, lines = 5;
    setObjectName(QStringLiteral("openRunning"));
    setWindowTitle(tr("Open a running cluster"));
    setMinimumWidth(letters * Theme::letter());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(margin, 18, margin, 16);
    column->setSpacing(12);
    auto* title = new WrapLabel(this);
    title->setFont(Theme::font(1.2, QFont::DemiBold));
    title->setText(tr("Open a running cluster"));
    auto* about = new WrapLabel(this);
    about->setProperty("role", "muted");
    about->setText(tr("Enter the addresses of your Prometheus servers and Alertmanagers, one on each line. HA Lab only "
                      "reads from them: it sends a few GET requests a second and changes nothing."));
    m_addresses->setObjectName(QStringLiteral("runningAddresses"));
    m_addresses->setPlaceholderText(QStringLiteral("http://prometheus-1:9090\nhttp://alertmanager-1:9093"));
    m_addresses->setPlainText(QSettings().value(settingsKey()).toString());
    m_addresses->setTabChangesFocus(true);
    m_addresses->setFixedHeight(lines * Theme::letter() * 2);
    m_client->setObjectName(QStringLiteral("runningClientFile"));
    m_client->setPlaceholderText(tr("only for a user, a token, certificates or a proxy"));
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(14);
    form->addRow(tr("&Addresses"), m_addresses);
    form->addRow(QString(), m_follow);
    form->addRow(tr("&HTTP client file"), m_client);
    m_fault->setProperty("role", "error");
    m_fault->setObjectName(QStringLiteral("runningFault"));
    m_fault->hide();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    auto* open = buttons->addButton(tr("&Watch"), QDialogButtonBox::AcceptRole);
    open->setObjectName(QStringLiteral("watchNow"));
    setLook(open, "kind", QStringLiteral("primary"));
    open->setDefault(true);
    for (QWidget* part : std::initializer_list<QWidget*>{title, about})
        column->addWidget(part);
    column->addLayout(form);
    column->addWidget(m_fault);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &OpenRunningDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    m_addresses->setFocus();
}

Status OpenRunningDialog::read()
{
    running::WatchOptions out;
    out.follows = m_follow->isChecked();
    static const QRegularExpression blanks(QStringLiteral("[\\s,]+"));
    std::vector<std::string> words;
    for (const auto& word : m_addresses->toPlainText().split(blanks, Qt::SkipEmptyParts))
        words.push_back(word.toStdString());
    auto servers = running::readAddresses(words);
    HALAB_TRY(servers);
    out.servers = std::move(*servers);
    if (out.servers.empty())
        return fail(ErrorKind::InvalidInput, tr("Enter at least one address.").toStdString());
    auto asker = askerOptions(m_client->text().trimmed().toStdString());
    HALAB_TRY(asker);
    out.asker = std::move(*asker);
    m_options = std::move(out);
    return {};
}

void OpenRunningDialog::accept()
{
    if (const auto status = read(); !status) {
        m_fault->setText(breakable(shownText(status.error().toString())));
        m_fault->show();
        return m_addresses->setFocus();
    }
    QStringList shown;
    for (const auto& server : m_options.servers)
        shown << QString::fromStdString(server.text());
    QSettings().setValue(settingsKey(), shown.join(u'\n'));
    QDialog::accept();
}

} // namespace halab::app
