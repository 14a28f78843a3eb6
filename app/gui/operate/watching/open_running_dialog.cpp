#include "gui/operate/watching/open_running_dialog.h"

#include "common/observe_cluster.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/check_box.h"
#include "gui/kit/widgets/form_dialog.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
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
QString lastAddressesKey() { return QStringLiteral("running/addresses"); }

} // namespace

OpenRunningDialog::OpenRunningDialog(QWidget* parent)
    : QDialog(parent)
    , m_addresses(new QPlainTextEdit(this))
    , m_httpConfigFile(new QLineEdit(this))
    , m_discoverCheckBox(new CheckBox(tr("Also ask the &servers that these name"), this))
    , m_errorLabel(makePlainLabel({}, "error", this))
{
    constexpr int widthInFontUnits = 42, lines = 5;
    setObjectName(QStringLiteral("openRunning"));
    setWindowTitle(tr("Open a running cluster"));
    auto* column = makeFormColumn(this, tr("Open a running cluster"), widthInFontUnits);
    auto* description = makePlainLabel(
        tr("Enter the addresses of your Prometheus servers and Alertmanagers, one on each line. HA Lab only "
           "reads from them: it sends a few GET requests a second and changes nothing."),
        "muted", this);
    m_addresses->setObjectName(QStringLiteral("runningAddresses"));
    m_addresses->setPlaceholderText(QStringLiteral("http://prometheus-1:9090\nhttp://alertmanager-1:9093"));
    m_addresses->setPlainText(QSettings().value(lastAddressesKey()).toString());
    m_addresses->setTabChangesFocus(true);
    m_addresses->setFixedHeight(lines * Theme::letter() * 2);
    m_httpConfigFile->setObjectName(QStringLiteral("runningClientFile"));
    m_httpConfigFile->setPlaceholderText(tr("only for a user, a token, certificates or a proxy"));
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(14);
    form->addRow(tr("&Addresses"), m_addresses);
    form->addRow(QString(), m_discoverCheckBox);
    form->addRow(tr("&HTTP client file"), m_httpConfigFile);
    m_errorLabel->setObjectName(QStringLiteral("runningFault"));
    m_errorLabel->hide();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    addDefaultButton(buttons, "watchNow", tr("&Watch"));
    column->addWidget(description);
    column->addLayout(form);
    column->addWidget(m_errorLabel);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &OpenRunningDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    m_addresses->setFocus();
}

Status OpenRunningDialog::parseInput()
{
    observe::WatchOptions out;
    out.followsDiscoveredServers = m_discoverCheckBox->isChecked();
    static const QRegularExpression separators(QStringLiteral("[\\s,]+"));
    std::vector<std::string> words;
    for (const auto& word : m_addresses->toPlainText().split(separators, Qt::SkipEmptyParts))
        words.push_back(word.toStdString());
    auto servers = observe::parseServerAddresses(words);
    HALAB_TRY(servers);
    out.servers = std::move(*servers);
    if (out.servers.empty())
        return fail(ErrorKind::InvalidInput, tr("Enter at least one address.").toStdString());
    auto clientOptions = loadClientOptions(m_httpConfigFile->text().trimmed().toStdString());
    HALAB_TRY(clientOptions);
    out.apiClient = std::move(*clientOptions);
    m_options = std::move(out);
    return {};
}

void OpenRunningDialog::accept()
{
    if (const auto status = parseInput(); !status) {
        m_errorLabel->setText(addBreakHints(sanitizeText(status.error().toString())));
        m_errorLabel->show();
        return m_addresses->setFocus();
    }
    QStringList addresses;
    for (const auto& server : m_options.servers)
        addresses << QString::fromStdString(server.text());
    QSettings().setValue(lastAddressesKey(), addresses.join(u'\n'));
    QDialog::accept();
}

} // namespace halab::app
